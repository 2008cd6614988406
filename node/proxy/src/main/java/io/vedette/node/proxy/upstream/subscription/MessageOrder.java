package io.vedette.node.proxy.upstream.subscription;

import io.vedette.protocol.resp.ProxyCommands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the Pub/Sub messages of a channel in order when its slot moves. The two shards use
 * different sockets, so the target's messages wait until the source's have reached the epoch of the
 * move. A shard waits only for earlier epochs, which prevents deadlock. Confined to its event loop.
 */
public final class MessageOrder {
  static final long MAX_HELD_BYTES = 32L << 20;
  private static final int OVERHEAD_BYTES = 100;

  private sealed interface Held {}

  private record HeldMessage(PushFrame header, byte[] frame) implements Held {}

  private record HeldMarker(EpochMarker marker) implements Held {}

  private final SubscriptionContext core;

  /**
   * The queues, oldest first. A removed shard's queue is kept, because a late epoch marker can
   * still name that shard.
   */
  private final List<ShardQueue> queues = new ArrayList<>();

  /** The queues that wait for the source of a move. */
  private final Set<ShardQueue> waiting = new LinkedHashSet<>();

  private long heldBytes;
  private int loopId;

  public MessageOrder(SubscriptionContext core) {
    this.core = core;
  }

  /** Returns the random number by which all masters recognize this event loop. */
  int loopId() {
    if (loopId == 0) {
      loopId = 1 + core.randomBelow(Integer.MAX_VALUE);
    }
    return loopId;
  }

  /**
   * Adds a shard. It can have the name of a removed one.
   *
   * @param firstEpoch the shard's epoch when the proxy learned of it
   */
  ShardQueue open(String shard, long firstEpoch) {
    ShardQueue previous = find(shard, Long.MAX_VALUE);
    queues.removeIf(queue -> queue.shard.equals(shard) && queue != previous);
    queues.add(new ShardQueue(shard, firstEpoch));
    return queues.getLast();
  }

  /** Returns the last shard of this name that the proxy knew before the epoch, or null. */
  private ShardQueue find(String shard, long epoch) {
    for (ShardQueue queue : queues.reversed()) {
      if (queue.shard.equals(shard) && queue.firstEpoch < epoch) {
        return queue;
      }
    }
    return null;
  }

  /**
   * Ends the waits that have timed out or cannot succeed; returns whether it needs another tick.
   */
  public boolean tick() {
    if (!waiting.isEmpty()) {
      List.copyOf(waiting).forEach(ShardQueue::tick);
    }
    return !waiting.isEmpty();
  }

  private void release() {
    boolean hasAdvanced = true;
    while (hasAdvanced) {
      hasAdvanced = false;
      for (ShardQueue queue : waiting) {
        hasAdvanced |= queue.tryAdvance();
      }
    }
    waiting.removeIf(queue -> queue.awaited == null);
  }

  /** The messages of one shard, across all its masters. */
  final class ShardQueue {
    private final String shard;
    private final long firstEpoch;
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private final LoopStopwatch waited = new LoopStopwatch();

    /** No message of an earlier epoch remains to be delivered. */
    private long epoch;

    /**
     * The slot migration whose source shard has not reached the migration's epoch yet; null if
     * messages are not held back.
     */
    private EpochMarker awaited;

    private boolean isClosed;

    private ShardQueue(String shard, long firstEpoch) {
      this.shard = shard;
      this.firstEpoch = firstEpoch;
    }

    long firstEpoch() {
      return firstEpoch;
    }

    /** Called when nothing more can arrive, because the shard was removed. */
    void close() {
      isClosed = true;
    }

    void onMessage(PushFrame header, byte[] bytes, int from, int to) {
      while (awaited != null && heldBytes + to - from > MAX_HELD_BYTES) {
        stopWaiting();
      }
      if (awaited == null) {
        core.deliver(header.kind(), header.name(), bytes, from, to);
      } else {
        heldBytes += OVERHEAD_BYTES + to - from;
        held.add(new HeldMessage(header, Arrays.copyOfRange(bytes, from, to)));
      }
    }

    void onMarker(EpochMarker marker) {
      held.add(new HeldMarker(marker));
      waiting.add(this);
      release();
    }

    private void tick() {
      if (awaited != null
          && (hasSourceEnded(awaited)
              || waited.advance(core.nowMs()) >= ProxyCommands.REPLAY_TIMEOUT_MS)) {
        stopWaiting();
      }
    }

    private void stopWaiting() {
      core.onMessagesMissed(
          awaited.source(), "its last messages before a slot move have not arrived");
      awaited = null;
      release();
    }

    /** Delivers everything up to the next incomplete move; returns whether the epoch has grown. */
    private boolean tryAdvance() {
      long before = epoch;
      while (awaited == null || hasSourceReached(awaited)) {
        awaited = null;
        switch (held.poll()) {
          case null -> {
            return epoch > before;
          }
          case HeldMessage(PushFrame header, byte[] frame) -> {
            heldBytes -= OVERHEAD_BYTES + frame.length;
            core.deliver(header.kind(), header.name(), frame, 0, frame.length);
          }
          case HeldMarker(EpochMarker marker) -> {
            epoch = Math.max(epoch, marker.epoch());
            awaited = marker.isMove() ? marker : null;
            waited.restart(core.nowMs());
          }
        }
      }
      core.scheduleTick();
      return epoch > before;
    }

    private boolean hasSourceEnded(EpochMarker move) {
      ShardQueue source = find(move.source(), move.epoch());
      return source == null || source.isClosed && source.awaited == null;
    }

    private boolean hasSourceReached(EpochMarker move) {
      ShardQueue source = find(move.source(), move.epoch());
      return source != null && source.epoch >= move.epoch();
    }
  }
}
