package io.vedette.store.keyspace.value;

import io.vedette.protocol.rdb.RdbWriter;

/**
 * A packed value whose bytes are written unchanged as an RDB string. It copies nothing, so it must
 * be written before the value changes.
 */
public record FrozenBytes(int rdbType, byte[] bytes, int from) implements FrozenValue {
  @Override
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    out.writeString(bytes, from, bytes.length - from);
    return false;
  }
}
