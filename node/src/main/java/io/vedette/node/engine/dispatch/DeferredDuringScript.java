package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.engine.runtime.SubsystemMessage;
import java.util.ArrayDeque;

/**
 * Queues the messages that arrive while a script is paused and must not see its partial changes. A
 * master keeps writing while a replica runs a script, so above a size limit the replica stops
 * reading the replication stream (backpressure).
 */
final class DeferredDuringScript {
  /** The amount of queued replication data at which reading pauses. */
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

  /** Returns whether reading from the master should pause. */
  boolean isFull() {
    return streamBytes > MAX_STREAM_BYTES;
  }

  private static long streamBytes(ShardMessage message) {
    return message instanceof SubsystemMessage addressed ? addressed.streamBytes() : 0;
  }
}
