package io.vedette.cli.restore;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.RdbVisitor;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.check.RdbValueType;
import io.vedette.protocol.rdb.error.RdbException;

/** Validates the values of an RDB file without keeping them, and reports each key. */
abstract class KeyVisitor implements RdbVisitor {
  private final RdbReader reader = new RdbReader(this);
  private int database;
  private int type;
  private long previousEnd;

  /**
   * Receives a key.
   *
   * @param type the RDB type of the value
   * @param valueBytes the length of a string, or the serialized size of another value
   */
  abstract void key(int database, Slice key, int type, long valueBytes, long expireAtMs);

  /** Reads the file; see {@link RdbSource#read}. */
  final String read(RdbSource file, boolean verifies) {
    return file.read(reader, verifies);
  }

  final int database() {
    return database;
  }

  @Override
  public void aux(String name, String value) {}

  @Override
  public final void selectDatabase(int index) {
    database = index;
    previousEnd = reader.position();
  }

  @Override
  public final void sizes(long entries, long expiringEntries) {}

  @Override
  public final void string(Slice key, Slice value, long expireAtMs) {
    key(database, key, RdbFormat.TYPE_STRING, value.length(), expireAtMs);
    previousEnd = reader.position();
  }

  @Override
  public final RdbDecoder decoder(int valueType) {
    type = valueType;
    RdbValueType known = RdbValueType.of(valueType);
    return known == null ? null : known.check();
  }

  @Override
  public final void value(Slice key, Object value, long expireAtMs) {
    key(database, key, type, reader.position() - previousEnd, expireAtMs);
    previousEnd = reader.position();
  }

  @Override
  public void function(Slice code) throws RdbException {}

  @Override
  public void keyMetadata(Slice key, String module) {}

  @Override
  public final void moduleAux(String module) {}
}
