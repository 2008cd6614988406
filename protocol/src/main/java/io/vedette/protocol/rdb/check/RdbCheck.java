package io.vedette.protocol.rdb.check;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbVisitor;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;

/** A visitor for {@code RdbReader} that validates and counts everything in an RDB. */
public final class RdbCheck implements RdbVisitor {
  /** Receives metadata during the check. */
  public interface Listener {
    void aux(String name, String value);

    /** Entries of this database follow. */
    default void database(int index) {}
  }

  private final Listener listener;
  private final long nowMs;
  private long keys;
  private long expiring;
  private long expired;
  private long functions;
  private String lastKey = "";

  /**
   * @param nowMs the current Unix time, for counting expired keys
   */
  public RdbCheck(long nowMs, Listener listener) {
    this.nowMs = nowMs;
    this.listener = listener;
  }

  /** Returns the number of completely read entries. */
  public long keys() {
    return keys;
  }

  /** Returns the number of entries with an expiry time, including expired ones. */
  public long expiring() {
    return expiring;
  }

  /** Returns the number of expired entries. */
  public long expired() {
    return expired;
  }

  /** Returns the number of function libraries. */
  public long functions() {
    return functions;
  }

  /** Returns the key of the last completely read entry; empty if there is none. */
  public String lastKey() {
    return lastKey;
  }

  @Override
  public void aux(String name, String value) {
    listener.aux(name, value);
  }

  @Override
  public void selectDatabase(int index) {
    listener.database(index);
  }

  @Override
  public void sizes(long entries, long expiringEntries) {
    // The sizes are only hints; the check counts the actual entries.
  }

  @Override
  public void string(Slice key, Slice value, long expireAtMs) {
    entry(key, expireAtMs);
  }

  @Override
  public RdbDecoder decoder(int type) {
    RdbValueType known = RdbValueType.of(type);
    return known == null ? null : known.check();
  }

  @Override
  public void value(Slice key, Object value, long expireAtMs) {
    entry(key, expireAtMs);
  }

  @Override
  public void function(Slice code) throws RdbException {
    if (code.length() < 2 || code.bytes()[code.offset()] != '#') {
      throw new RdbException("Function library is missing its shebang line");
    }
    functions++;
  }

  @Override
  public void keyMetadata(Slice key, String module) {
    // Skipped, like other module data.
  }

  @Override
  public void moduleAux(String module) {
    // Skipped, as in redis-check-rdb, because only the module can interpret it.
  }

  private void entry(Slice key, long expireAtMs) {
    keys++;
    lastKey = key.toString();
    if (expireAtMs != RdbFormat.NO_EXPIRY) {
      expiring++;
      expired += expireAtMs < nowMs ? 1 : 0;
    }
  }
}
