package io.vedette.store.type.hash;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.value.FrozenValue;

/**
 * A point-in-time view of a hash with expiring fields. Its RDB encoding stores the earliest expiry
 * time, and all other times relative to it.
 */
final class FrozenHashFields implements FrozenValue {
  private final long earliestMs;
  private final FrozenValue fields;
  private boolean begun;

  FrozenHashFields(long earliestMs, FrozenValue fields) {
    this.earliestMs = earliestMs;
    this.fields = fields;
  }

  @Override
  public int rdbType() {
    return fields.rdbType();
  }

  @Override
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    if (!begun && out.dialect() == RdbDialect.REDIS) {
      begun = true;
      out.writeLittleEndian(earliestMs, Long.BYTES);
    }
    return fields.writeSome(out, budgetBytes);
  }
}
