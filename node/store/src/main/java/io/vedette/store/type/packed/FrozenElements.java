package io.vedette.store.type.packed;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.value.FrozenValue;

/**
 * A listpack that is written to RDB as a count and one string for each element. It copies nothing,
 * so it must be written before the value changes.
 *
 * @param count the number of members or fields
 */
public record FrozenElements(int rdbType, long count, byte[] bytes, int from)
    implements FrozenValue {
  @Override
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    out.length(count);
    PackedText text = new PackedText();
    for (int at = PackedList.first(bytes, from);
        at != PackedList.NONE;
        at = PackedList.next(bytes, at)) {
      text.of(bytes, at);
      out.writeString(text.bytes(), text.offset(), text.length());
    }
    return false;
  }
}
