package io.vedette.store.type.stream;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.stream.StreamReader;
import io.vedette.store.keyspace.layout.SplitArray;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.entry.StreamNode;
import io.vedette.store.type.stream.group.FrozenGroups;
import io.vedette.store.type.stream.producer.FrozenProducers;

/**
 * A point-in-time view of a stream.
 *
 * <p>The format is RDB type 19 of Redis 7.0: the node count, each node's 16-byte ID and listpack,
 * the length, the ID metadata, and the groups. A stream with idempotent producers needs type 26 of
 * Redis 8.6, which appends them.
 */
final class FrozenStream implements FrozenValue {
  private static final int NOT_STARTED = -1;

  private final SplitArray<StreamNode> nodes;
  private final long length;
  private final StreamId lastId;
  private final StreamId firstId;
  private final StreamId maxDeletedId;
  private final long entriesAdded;
  private final FrozenGroups groups;

  /** Null if the stream has no producers. */
  private final FrozenProducers producers;

  private int written = NOT_STARTED;

  FrozenStream(StreamValue stream) {
    nodes = stream.nodes().freeze();
    length = stream.length();
    lastId = stream.lastId();
    firstId = stream.firstId();
    maxDeletedId = stream.maxDeletedId();
    entriesAdded = stream.entriesAdded();
    producers = stream.producers() == null ? null : new FrozenProducers(stream.producers());
    groups = new FrozenGroups(stream.groups(), producers != null);
  }

  @Override
  public int rdbType() {
    return producers == null ? StreamReader.LISTPACKS_2 : StreamReader.LISTPACKS_4;
  }

  @Override
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    if (written == NOT_STARTED) {
      out.length(nodes.length());
      written = 0;
    }
    int left = budgetBytes;
    while (written < nodes.length() && left > 0) {
      StreamNode node = nodes.get(written);
      writeNode(out, node);
      left -= node.size() + StreamId.BYTES;
      // Let written nodes be garbage collected.
      nodes.set(written++, null);
    }
    if (written == nodes.length() && left > 0) {
      out.length(length);
      writeId(out, lastId);
      writeId(out, firstId);
      writeId(out, maxDeletedId);
      out.length(entriesAdded);
      written++;
    }
    return written <= nodes.length()
        || groups.writeSome(out, left)
        || producers != null && producers.writeSome(out, left);
  }

  private static void writeNode(RdbWriter out, StreamNode node) {
    byte[] id = new byte[StreamId.BYTES];
    StreamId.writeBytes(node.ms, node.seq, id);
    out.writeString(id, 0, id.length);
    node.writeTo(out);
  }

  private static void writeId(RdbWriter out, StreamId id) {
    out.length(id.ms());
    out.length(id.seq());
  }
}
