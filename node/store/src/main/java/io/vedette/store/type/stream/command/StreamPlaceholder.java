package io.vedette.store.type.stream.command;

import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.List;

/**
 * A stream without entries that has the groups of a stream on another shard. It lets a coordinator
 * check an XREADGROUP before any shard delivers entries.
 */
public final class StreamPlaceholder {
  private static final int RDB_STREAM = 15;

  /**
   * The number of zero bytes that encode an empty group: two for its last delivered ID, and the
   * counts of its pending entries and consumers.
   */
  private static final int GROUP_LENGTHS = 4;

  private StreamPlaceholder() {}

  /** Returns the placeholder of a stream's entry as a DUMP payload. */
  public static byte[] dump(Object entry) {
    List<StreamGroup> groups = StreamValue.KIND.of(entry).groups().all();
    return DumpPayload.of(
        RDB_STREAM,
        out -> {
          // No nodes, no entries, and the last ID 0-1.
          out.writeRaw(new byte[] {0, 0, 0, 1}, 0, 4);
          out.length(groups.size());
          for (StreamGroup group : groups) {
            out.writeString(group.name(), 0, group.name().length);
            out.writeRaw(new byte[GROUP_LENGTHS], 0, GROUP_LENGTHS);
          }
        });
  }

  /** Throws the error with which an XREADGROUP would fail, without executing it. */
  public static void checkGroupRead(Execution x) {
    GroupReadCommand.check(x);
  }
}
