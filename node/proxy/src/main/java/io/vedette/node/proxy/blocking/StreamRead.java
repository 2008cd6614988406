package io.vedette.node.proxy.blocking;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.wait.LastEntryId;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.command.ReadBudget;
import io.vedette.store.type.stream.command.ReadOptions;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A parsed XREAD or XREADGROUP, from which a request for each shard's subset of the streams can be
 * built.
 *
 * @param words the command's name and arguments
 * @param options the options that precede the streams
 */
record StreamRead(byte[][] words, ReadOptions options) {
  private static final byte[] BLOCK_FOREVER = {'0'};

  /** Whether the command is XREAD or XREADGROUP. */
  static boolean is(CommandSpec spec) {
    return spec.name().equals("xread") || spec.name().equals("xreadgroup");
  }

  /**
   * Parses and validates a command as a shard would, so that no shard rejects it later.
   *
   * @param nowMs Unix milliseconds
   * @throws CommandError with Redis's error text
   */
  static StreamRead parse(CommandBatch batch, int command, CommandSpec spec, long nowMs) {
    Execution arguments = new Execution(null, null, new ReplyBuffer(), _ -> {});
    arguments.begin(batch, command, spec, null, nowMs);
    byte[][] words = new byte[batch.argumentCount(command)][];
    for (int i = 0; i < words.length; i++) {
      words[i] = batch.copy(command, i, Integer.MAX_VALUE);
    }
    return new StreamRead(words, ReadOptions.of(arguments, spec.isWrite()));
  }

  boolean blocks() {
    return options.timeoutIndex() > 0;
  }

  byte[] key(int stream) {
    return words[options.firstKey() + stream];
  }

  /** Writes the command for only these streams, blocking without a timeout. */
  void write(ReplyBuffer out, int[] which) {
    out.array(options.firstKey() + 2 * which.length);
    for (int i = 0; i < options.firstKey(); i++) {
      out.bulk(i == options.timeoutIndex() ? BLOCK_FOREVER : words[i]);
    }
    for (int stream : which) {
      out.bulk(key(stream));
    }
    for (int stream : which) {
      out.bulk(words[options.id(stream)]);
    }
  }

  /** Keeps the positions at which the read of these streams has blocked, for any retry. */
  void pin(int[] which, Map<Integer, String> pinned) {
    for (int i = 0; i < which.length; i++) {
      String id = pinned.get(options.firstKey() + which.length + i);
      int at = options.id(which[i]);
      if (id != null) {
        words[at] = id.getBytes(StandardCharsets.US_ASCII);
      } else if (LastEntryId.is(words[at])) {
        words[at] = LastEntryId.PINNED.getBytes(StandardCharsets.US_ASCII);
      }
    }
  }

  /** Merges the shards' replies in the order of the streams, up to MAXCOUNT and MAXSIZE. */
  ReplyBuffer merge(List<MultiShardRead.Part> parts, int protocol) {
    byte[][] replies = new byte[options.streams()][];
    int[] entriesAt = new int[options.streams()];
    for (MultiShardRead.Part part : parts) {
      byte[] reply = part.entries;
      long streams = ReplyBytes.numberOf(reply, 0);
      int at = ReplyBytes.afterLine(reply, 0);
      int next = 0;
      for (long i = 0; i < streams; i++) {
        int name = protocol == 3 ? at : ReplyBytes.afterLine(reply, at);
        while (!isNamed(part.streams[next], reply, name)) {
          next++;
        }
        int stream = part.streams[next++];
        replies[stream] = reply;
        entriesAt[stream] = ReplyScanner.endOf(reply, name);
        at = ReplyScanner.endOf(reply, entriesAt[stream]);
      }
    }
    ReplyBuffer merged = new ReplyBuffer();
    merged.protocol(protocol);
    ReadBudget budget = new ReadBudget(options);
    int begun = merged.beginMapOrPairs();
    int served = 0;
    for (int stream = 0; stream < replies.length && !budget.isSpent(); stream++) {
      if (replies[stream] != null) {
        if (protocol != 3) {
          merged.array(2);
        }
        merged.bulk(key(stream));
        merged.raw(budget.take(replies[stream], entriesAt[stream]));
        served++;
      }
    }
    merged.endArray(begun, served);
    return merged;
  }

  private boolean isNamed(int stream, byte[] reply, int name) {
    int from = ReplyBytes.afterLine(reply, name);
    int length = (int) ReplyBytes.numberOf(reply, name);
    return Arrays.equals(key(stream), 0, key(stream).length, reply, from, from + length);
  }
}
