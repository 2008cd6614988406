package io.vedette.store.keyspace.value;

import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.layout.SplitBytes;

/** A point-in-time view of a large string on the heap. It shares the string's pieces. */
final class FrozenSplitBytes implements FrozenValue {
  private final SplitBytes content;
  private int written;

  FrozenSplitBytes(SplitBytes string) {
    content = string.copy();
  }

  @Override
  public int rdbType() {
    return RdbFormat.TYPE_STRING;
  }

  @Override
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    if (RdbWriter.mayCompress(content.length())) {
      content.writeTo(out);
      return false;
    }
    if (written == 0) {
      out.length(content.length());
    }
    int part = Math.clamp(budgetBytes, 1, content.length() - written);
    content.writeRaw(out, written, part);
    written += part;
    return written < content.length();
  }
}
