package io.vedette.store.type.stream.command;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.entry.StreamCursor;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.producer.StreamProducers;

/** Implements XINFO STREAM, including its FULL form. */
final class StreamInfoCommand {
  private static final int FULL = 3;
  private static final int COUNT = 4;
  private static final long USUAL_COUNT = 10;
  private static final int PRODUCER_FIELDS = 6;

  private StreamInfoCommand() {}

  static void register(Commands commands) {
    commands.register("xinfo|stream", StreamInfoCommand::stream);
  }

  private static void stream(Execution x) {
    StreamValue stream = GroupInfo.stream(x);
    if (x.argumentCount() == FULL) {
      beginReply(x, stream, 10);
      replyShort(x.reply(), stream);
      return;
    }
    long count = parseFull(x);
    beginReply(x, stream, 9);
    x.reply().bulk("entries");
    stream
        .range(StreamId.MIN, StreamId.MAX)
        .replyAll(x.reply(), count == 0 ? Long.MAX_VALUE : count);
    x.reply().bulk("groups");
    GroupInfo.full(x.reply(), stream, count);
  }

  /** Reads FULL and its COUNT; 0 means all. */
  private static long parseFull(Execution x) {
    boolean counted = x.argumentCount() == COUNT + 2;
    boolean known = counted || x.argumentCount() == FULL + 1;
    if (!known || !x.is(FULL, "FULL") || counted && !x.is(COUNT, "COUNT")) {
      throw CommandError.subcommandSyntax(x);
    }
    long count = counted ? x.integer(COUNT + 1) : USUAL_COUNT;
    return count < 0 ? USUAL_COUNT : count;
  }

  /** Only a stream with producers has their fields, because older clients reject unknown ones. */
  private static void beginReply(Execution x, StreamValue stream, int fields) {
    x.reply().map(stream.producers() == null ? fields : fields + PRODUCER_FIELDS);
    replyFacts(x.reply(), stream);
    if (stream.producers() != null) {
      replyProducers(x.reply(), stream.producers(), x.nowMs());
    }
  }

  private static void replyProducers(ReplyBuffer reply, StreamProducers producers, long nowMs) {
    long liveProducers = 0;
    long liveMessages = 0;
    for (int i = 0; i < producers.all().size(); i++) {
      int messages = producers.liveMessages(producers.all().get(i), nowMs);
      liveProducers += Math.min(1, messages);
      liveMessages += messages;
    }
    reply.bulk("idmp-duration");
    reply.integer(producers.durationSeconds());
    reply.bulk("idmp-maxsize");
    reply.integer(producers.maxSize());
    reply.bulk("pids-tracked");
    reply.integer(liveProducers);
    reply.bulk("iids-tracked");
    reply.integer(liveMessages);
    reply.bulk("iids-added");
    reply.integer(producers.added);
    reply.bulk("iids-duplicates");
    reply.integer(producers.duplicates);
  }

  private static void replyFacts(ReplyBuffer reply, StreamValue stream) {
    reply.bulk("length");
    reply.integer(stream.length());
    reply.bulk("radix-tree-keys");
    reply.integer(stream.nodes().size());
    reply.bulk("radix-tree-nodes");
    reply.integer(stream.nodes().radixTreeNodes());
    reply.bulk("last-generated-id");
    stream.lastId().reply(reply);
    reply.bulk("max-deleted-entry-id");
    stream.maxDeletedId().reply(reply);
    reply.bulk("entries-added");
    reply.integer(stream.entriesAdded());
    reply.bulk("recorded-first-entry-id");
    stream.firstId().reply(reply);
  }

  private static void replyShort(ReplyBuffer reply, StreamValue stream) {
    reply.bulk("groups");
    reply.integer(stream.groups().size());
    reply.bulk("first-entry");
    replyEdge(reply, stream.range(StreamId.MIN, StreamId.MAX));
    reply.bulk("last-entry");
    replyEdge(reply, stream.rangeBackwards(StreamId.MIN, StreamId.MAX));
  }

  private static void replyEdge(ReplyBuffer reply, StreamCursor entries) {
    if (entries.next()) {
      entries.reply(reply);
    } else {
      reply.nullBulk();
    }
  }
}
