package io.vedette.store.type.hash;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.Frozen;

/** A hash of which fields expire at one instant: the earliest time, to which all others relate. */
final class FrozenHashFields implements Frozen {
  private final long earliestMs;
  private final Frozen fields;
  private boolean begun;

  FrozenHashFields(long earliestMs, Frozen fields) {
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
      out.littleEndian(earliestMs, Long.BYTES);
    }
    return fields.writeSome(out, budgetBytes);
  }
}
