package io.vedette.drill.restore;

import io.vedette.drill.check.Invariants;
import io.vedette.drill.check.Violation;
import io.vedette.drill.workload.Accounts;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.RdbVisitor;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.check.RdbValueType;
import io.vedette.protocol.rdb.error.RdbException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The key counts and account balances in the RDB files of a backup. */
final class BackupContents implements RdbVisitor {
  private static final int BUFFER_BYTES = 256 * 1024;

  private final Accounts accounts;
  private final Set<String> accountKeys;
  private final Map<String, Long> balances = new HashMap<>();
  private long keys;
  private long expiringKeys;
  private long bytes;
  private boolean hasExpiringFields;

  private BackupContents(Accounts accounts) {
    this.accounts = accounts;
    this.accountKeys = Set.copyOf(accounts.keys());
  }

  static BackupContents read(Path directory, Accounts accounts) throws IOException {
    BackupContents contents = new BackupContents(accounts);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.rdb")) {
      for (Path file : files) {
        contents.read(file);
      }
    }
    return contents;
  }

  private void read(Path file) throws IOException {
    RdbReader reader = new RdbReader(this);
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
        bytes += length;
        reader.feed(buffer, 0, length);
      }
    } catch (RdbException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
    if (!reader.isComplete()) {
      throw new IOException(file + ": unexpected end of file");
    }
  }

  long keys() {
    return keys;
  }

  long bytes() {
    return bytes;
  }

  /** Describes the violation if the files lack an account or contain part of a transfer. */
  Optional<String> checkTotal() {
    int missing = accountKeys.size() - balances.size();
    return missing > 0
        ? Optional.of(missing + " of " + accountKeys.size() + " accounts are missing")
        : Invariants.total(List.copyOf(balances.values()), accounts.total()).map(Violation::detail);
  }

  /** Describes the violation if a restored database has other balances than the files. */
  Optional<String> checkBalances(Map<String, Long> restored) {
    return accounts.keys().stream()
        .filter(key -> balances.containsKey(key) && !balances.get(key).equals(restored.get(key)))
        .map(key ->
            restored.containsKey(key)
                ? key + " has the balance " + restored.get(key) + ", not " + balances.get(key)
                : key + " is missing")
        .findFirst();
  }

  /** Describes the violation if a restored database has more keys or lacks keys without a TTL. */
  Optional<String> checkKeyCount(long restoredKeys) {
    return restoredKeys <= keys && restoredKeys >= keys - expiringKeys
        ? Optional.empty()
        : Optional.of(
            "it has "
                + restoredKeys
                + " keys, but the backup has "
                + keys
                + ", of which "
                + expiringKeys
                + " can expire");
  }

  @Override
  public RdbDecoder decoder(int type) {
    hasExpiringFields = RdbFormat.hasExpiringFields(type);
    if (BalanceDecoder.canDecode(type)) {
      return new BalanceDecoder(type);
    }
    RdbValueType known = RdbValueType.of(type);
    return known == null ? null : known.check();
  }

  @Override
  public void string(Slice key, Slice value, long expireAtMs) {
    count(expireAtMs != RdbFormat.NO_EXPIRY);
  }

  @Override
  public void value(Slice key, Object value, long expireAtMs) {
    count(expireAtMs != RdbFormat.NO_EXPIRY || hasExpiringFields);
    if (value instanceof BalanceDecoder.Balance(String text)
        && text != null
        && accountKeys.contains(key.toString())) {
      // An account that is in two files counts twice, so that the total is wrong.
      balances.merge(key.toString(), Long.parseLong(text), Long::sum);
    }
  }

  private void count(boolean canExpire) {
    keys++;
    expiringKeys += canExpire ? 1 : 0;
  }

  @Override
  public void aux(String name, String value) {}

  @Override
  public void selectDatabase(int index) {}

  @Override
  public void sizes(long entries, long expiringEntries) {}

  @Override
  public void function(Slice code) {}
}
