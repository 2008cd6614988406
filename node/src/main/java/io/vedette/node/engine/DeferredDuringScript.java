package io.vedette.node.engine;

import java.util.ArrayDeque;

/**
 * What came while a script was paused and must not find the data half way. A master goes on writing
 * however long a replica's script runs: beyond a limit its stream is to be left to the sockets.
 */
final class DeferredDuringScript {
  /** Bytes of the master's stream at which it is read no further. */
  static final long MAX_STREAM_BYTES = 16L << 20;

  private final ArrayDeque<ShardMessage> waiting = new ArrayDeque<>();
  private long streamBytes;

  void add(ShardMessage message) {
    waiting.add(message);
    streamBytes += streamBytes(message);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  ShardMessage remove() {
    ShardMessage next = waiting.remove();
    streamBytes -= streamBytes(next);
    return next;
  }

  /** Whether no more of the master's stream should come. */
  boolean isFull() {
    return streamBytes > MAX_STREAM_BYTES;
  }

  private static long streamBytes(ShardMessage message) {
    return message instanceof ShardMessage.DataTask task ? task.streamBytes() : 0;
  }
}
