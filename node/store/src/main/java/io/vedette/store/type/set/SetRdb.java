package io.vedette.store.type.set;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.type.packed.PackedList;
import io.vedette.store.type.table.FrozenEntries;
import io.vedette.store.type.table.MemberTable;

/** Writes sets in the RDB encodings of Redis 7.0, and also reads the listpacks of Redis 7.2. */
public final class SetRdb {
  static final int MEMBERS = 2;
  static final int INTEGERS = 11;
  private static final int LISTPACK = 20;
  private static final String DUPLICATE = "Duplicate set members detected";

  private SetRdb() {}

  /** Returns the decoder for an RDB type; null if it is not a set type. */
  public static RdbDecoder decoder(int type, PackedLimits limits) {
    return switch (type) {
      case MEMBERS -> new MembersDecoder(limits);
      case INTEGERS -> in -> integers(in, limits);
      case LISTPACK -> in -> listpack(in, limits);
      default -> null;
    };
  }

  /** Returns a point-in-time view of a large set, encoded as a count and the members. */
  static FrozenValue freeze(MemberTable table) {
    return FrozenEntries.of(MEMBERS, table, SetRdb::write);
  }

  private static void write(RdbWriter out, byte[] entry, SplitBytes largeMember) {
    if (largeMember == null) {
      out.writeString(entry, 0, entry.length);
    } else {
      largeMember.writeTo(out);
    }
  }

  /** Reads a count and members. If input runs out, it resumes after the last complete member. */
  private static final class MembersDecoder implements RdbDecoder {
    private final PackedLimits limits;
    private final Slice member = new Slice();
    private SetValue set;
    private long left;

    MembersDecoder(PackedLimits limits) {
      this.limits = limits;
    }

    @Override
    public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
      if (set == null) {
        left = in.length();
        set = new SetValue();
        if (left > limits.setMaxIntsetEntries) {
          set.convert(0);
        }
        in.mark();
      }
      while (left > 0) {
        in.string(member);
        if (!set.add(limits, member.bytes(), member.offset(), member.length())) {
          throw new RdbException(DUPLICATE);
        }
        left--;
        in.mark();
      }
      return set;
    }
  }

  private static Object integers(RdbInput in, PackedLimits limits)
      throws RdbException, RdbInput.Underflow {
    byte[] bytes = in.string();
    if (!IntegerSet.isValid(bytes)) {
      throw new RdbException("Intset integrity check failed.");
    }
    SetValue set = new SetValue(PackedForm.INTEGER_SET, bytes, 0);
    if (set.elements() > limits.setMaxIntsetEntries) {
      set.convert(0);
    }
    return set;
  }

  private static Object listpack(RdbInput in, PackedLimits limits)
      throws RdbException, RdbInput.Underflow {
    byte[] bytes = in.string();
    int members = Listpack.read(bytes, 0, bytes.length, PackedVisitor.NONE);
    SetValue set = new SetValue(PackedForm.SET, bytes, 0);
    if (members > limits.setMaxListpackEntries) {
      set.convert(0);
    }
    if (set.isPacked()) {
      requireDistinct(bytes);
    } else if (set.elements() != members) {
      throw new RdbException(DUPLICATE);
    }
    return set;
  }

  private static void requireDistinct(byte[] bytes) throws RdbException {
    for (int at = PackedList.first(bytes, 0); at != PackedList.NONE; ) {
      byte[] member = PackedList.text(bytes, at);
      at = PackedList.next(bytes, at);
      if (PackedList.find(bytes, at, 0, member, 0, member.length) != PackedList.NONE) {
        throw new RdbException(DUPLICATE);
      }
    }
  }
}
