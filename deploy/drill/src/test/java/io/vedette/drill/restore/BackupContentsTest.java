package io.vedette.drill.restore;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.workload.Accounts;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupContentsTest {
  private static final int HASH = 4;

  /** The number of receipts, which is enough for a hash to span several reads. */
  private static final int RECEIPTS = 30_000;

  @TempDir private Path directory;

  /** Writes a file with one account and one key that expires. */
  private void write(String file, String account, long balance) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(bytes::write, false);
    out.writeHeader();
    out.selectDatabase(0, 2, 1);
    out.beginEntry(HASH, account.getBytes(US_ASCII), 0, account.length(), RdbFormat.NO_EXPIRY);
    out.length(RECEIPTS + 1);
    for (int i = 0; i < RECEIPTS; i++) {
      write(out, "receipt-" + i);
      write(out, Accounts.BALANCE);
    }
    write(out, Accounts.BALANCE);
    out.writeInteger(balance);
    out.integer(file.getBytes(US_ASCII), 0, file.length(), 1, 1_000);
    out.finish();
    Files.write(directory.resolve(file), bytes.toByteArray());
  }

  private static void write(RdbWriter out, String text) {
    out.writeString(text.getBytes(US_ASCII), 0, text.length());
  }

  private BackupContents read() throws IOException {
    return BackupContents.read(directory, new Accounts(List.of("a", "b")));
  }

  @Test
  void findsATornTransfer() throws IOException {
    write("0.rdb", "a", 990);
    write("1.rdb", "b", 1_000);
    assertThat(read().checkTotal()).contains("the accounts total 1990 instead of 2000");
  }

  @Test
  void findsAMissingAccount() throws IOException {
    write("0.rdb", "a", 2_000);
    assertThat(read().checkTotal()).contains("1 of 2 accounts are missing");
  }

  @Test
  void comparesARestoredDatabaseWithTheFiles() throws IOException {
    write("0.rdb", "a", -5);
    write("1.rdb", "b", 2_005);
    BackupContents backup = read();
    assertThat(backup.checkTotal()).isEmpty();
    assertThat(backup.checkBalances(Map.of("a", -5L, "b", 2_005L))).isEmpty();
    assertThat(backup.checkBalances(Map.of("a", -5L))).contains("b is missing");
    assertThat(backup.checkBalances(Map.of("a", 0L, "b", 2_000L)))
        .contains("a has the balance 0, not -5");
    assertThat(backup.checkKeyCount(1)).isPresent();
    assertThat(backup.checkKeyCount(2)).isEmpty();
    assertThat(backup.checkKeyCount(4)).isEmpty();
    assertThat(backup.checkKeyCount(5)).isPresent();
  }
}
