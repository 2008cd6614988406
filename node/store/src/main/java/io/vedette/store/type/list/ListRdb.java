package io.vedette.store.type.list;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.protocol.rdb.packed.Ziplist;
import io.vedette.protocol.resp.Decimal;
import io.vedette.store.keyspace.layout.SplitArray;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackedLimits;

/** Reads and writes the RDB encodings of lists. It also reads those of older Redis versions. */
public final class ListRdb {
  private static final int ELEMENTS = 1;
  private static final int ZIPLIST = 10;
  private static final int ZIPLISTS = 14;
  private static final int LISTPACKS = 18;

  /** The kinds of node in the newest RDB list encoding: one plain element, or a listpack. */
  private static final int PLAIN_NODE = 1;

  private static final int PACKED_NODE = 2;
  private static final int HEAD_BYTES = 6;

  private ListRdb() {}

  /** Returns the decoder for an RDB type; null if it is not a list type. */
  public static RdbDecoder decoder(int type, PackedLimits limits) {
    return switch (type) {
      case ELEMENTS -> new PartsDecoder(limits, Collector::element);
      case ZIPLIST ->
          in -> {
            Collector collector = new Collector(limits);
            collector.ziplist(in);
            return collector.list();
          };
      case ZIPLISTS -> new PartsDecoder(limits, Collector::ziplist);
      case LISTPACKS -> new PartsDecoder(limits, Collector::node);
      default -> null;
    };
  }

  /** A view of a packed list, written as a single RDB node. */
  record FrozenPacked(byte[] bytes, int from) implements FrozenValue {
    @Override
    public int rdbType() {
      return LISTPACKS;
    }

    @Override
    public boolean writeSome(RdbWriter out, int budgetBytes) {
      out.length(1);
      out.length(PACKED_NODE);
      out.writeString(bytes, from, bytes.length - from);
      return false;
    }
  }

  /** A point-in-time view of a large list, written as one RDB node per chunk. */
  static final class FrozenChunks implements FrozenValue {
    private final SplitArray<ListChunk> chunks;
    private int next;

    FrozenChunks(SplitArray<ListChunk> chunks) {
      this.chunks = chunks;
    }

    @Override
    public int rdbType() {
      return LISTPACKS;
    }

    @Override
    public boolean writeSome(RdbWriter out, int budgetBytes) {
      if (next == 0) {
        out.length(chunks.length());
      }
      for (long left = budgetBytes; left > 0 && next < chunks.length(); next++) {
        byte[] listpack = chunks.get(next).toListpack();
        out.length(PACKED_NODE);
        out.writeString(listpack, 0, listpack.length);
        left -= listpack.length;
      }
      return next < chunks.length();
    }
  }

  /** Reads one item of a serialized list into a collector. */
  @FunctionalInterface
  private interface Part {
    void read(Collector into, RdbInput in) throws RdbException, RdbInput.Underflow;
  }

  /**
   * Reads a count and that many items. If input runs out, it resumes after the last complete item.
   */
  private static final class PartsDecoder implements RdbDecoder {
    private final Part part;
    private final Collector collector;
    private boolean begun;
    private long left;

    PartsDecoder(PackedLimits limits, Part part) {
      this.part = part;
      this.collector = new Collector(limits);
    }

    @Override
    public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
      if (!begun) {
        left = in.length();
        begun = true;
        in.mark();
      }
      while (left > 0) {
        part.read(collector, in);
        left--;
        in.mark();
      }
      return collector.list();
    }
  }

  /** Puts a list together from elements and listpacks. */
  private static final class Collector implements PackedVisitor {
    private final ListLimit limit;
    private final Slice slice = new Slice();
    private final byte[] digits = new byte[20];
    private final ListChunks chunks = new ListChunks();

    Collector(PackedLimits limits) {
      limit = ListLimit.of(limits);
    }

    /** Reads a single plain element. */
    void element(RdbInput in) throws RdbException, RdbInput.Underflow {
      in.string(slice);
      string(slice.bytes(), slice.offset(), slice.length());
    }

    void ziplist(RdbInput in) throws RdbException, RdbInput.Underflow {
      in.string(slice);
      Ziplist.read(slice.bytes(), slice.offset(), slice.length(), this);
    }

    void node(RdbInput in) throws RdbException, RdbInput.Underflow {
      long kind = in.length();
      if (kind == PLAIN_NODE) {
        element(in);
      } else if (kind == PACKED_NODE) {
        byte[] listpack = in.string();
        int count = Listpack.read(listpack, 0, listpack.length, PackedVisitor.NONE);
        if (SplitBytes.isLarge(listpack.length)) {
          Listpack.read(listpack, 0, listpack.length, this);
        } else if (count > 0) {
          chunks.addLast(listpack, HEAD_BYTES, listpack.length - 1, count);
        }
      } else {
        throw new RdbException("Unknown list node type " + kind);
      }
    }

    @Override
    public void string(byte[] bytes, int offset, int length) {
      chunks.push(ListEnd.TAIL, limit, bytes, offset, length);
    }

    @Override
    public void integer(long value) {
      chunks.push(ListEnd.TAIL, limit, digits, 0, Decimal.write(value, digits, 0));
    }

    ListValue list() {
      if (chunks.size() == 0) {
        return new ListValue();
      }
      ListChunk first = chunks.get(0);
      boolean one = chunks.size() == 1 && limit.allows(first.listpackBytes(), first.count);
      return one && first.listpackBytes() <= ListValue.MAX_PACKED_BYTES
          ? new ListValue(first.toListpack(), 0)
          : new ListValue(chunks, !one);
    }
  }
}
