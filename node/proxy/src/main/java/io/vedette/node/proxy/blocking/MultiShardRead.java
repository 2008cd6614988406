package io.vedette.node.proxy.blocking;

import io.vedette.runtime.retry.Backoff;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state machine of a blocking XREAD or XREADGROUP whose streams are on several shards. It
 * blocks on every shard involved. When one returns entries, it unblocks the others and returns the
 * entries of all of them, so that a consumer sees every entry that was delivered to it.
 *
 * <pre>
 *   begin ──▶ each shard replies or blocks ──entries, timeout, unblocked──▶ unblock the others ──▶ end
 * </pre>
 *
 * <p>The wait for an outstanding reply is limited to {@link #WAIT_TIMEOUT_MS}, unless it may
 * deliver entries to a consumer group. The class does no I/O.
 */
final class MultiShardRead {
  static final long WAIT_TIMEOUT_MS = 200;

  /** The delays before retrying an unavailable shard. */
  private static final Backoff BACKOFF = new Backoff(10, 1_000);

  /** Access to the shards, the client and timers. Streams are identified by index, from 0. */
  interface World {
    int shardOf(int stream);

    /**
     * Reads some of the streams on one shard, or blocks on them. The result is passed to {@code
     * part}.
     *
     * @return an action that makes the shard reply if it is blocked
     */
    Runnable read(int shard, int[] streams, Part part);

    /**
     * Whether the read must wait for every shard, because a late reply may hold entries that
     * already count as delivered to the client.
     */
    boolean needsAllReplies();

    /** Ends the reads that no shard has received, as if they had found nothing. */
    void withdrawUnsent();

    /** Whether the client's connection is closed. */
    boolean isClientGone();

    /** Marks the client as blocked. The session closes if the client's input has ended. */
    void markBlocked();

    /**
     * Called when the read ends.
     *
     * @param why the reason that it stopped waiting
     * @param parts the per-shard reads that returned entries or an error
     */
    void end(End why, List<Part> parts);

    /** Runs a task after a delay; returns an action that cancels it. */
    Runnable after(long delayMs, Runnable task);
  }

  /** Why the read ends. */
  enum End {
    ANSWERED,
    TIMEOUT,
    UNBLOCKED,
    CLIENT_GONE
  }

  /** The read of the streams on one shard. */
  final class Part {
    final int[] streams;

    /** The shard's reply with entries; null until it arrives. */
    byte[] entries;

    /** The shard's error reply, or null. */
    byte[] error;

    private Runnable answerNow = () -> {};
    private boolean isWaiting;
    private boolean isFinished;

    private Part(int[] streams) {
      this.streams = streams;
    }

    /** Called when the read has blocked on the shard. */
    void markBlocked() {
      isWaiting = true;
      if (end != null) {
        answerNow.run();
      }
      decide();
    }

    void onEntries(byte[] reply) {
      entries = reply;
      isFinished = true;
      decide();
    }

    void onError(byte[] reply) {
      error = reply;
      isFinished = true;
      decide();
    }

    /** Called when the shard was unblocked and returned no entries. */
    void onEmpty() {
      if (end == null) {
        markLost();
      } else {
        isFinished = true;
        decide();
      }
    }

    /** Called when the shard's master has changed or the keys have moved. */
    void markLost() {
      isFinished = true;
      if (end == null) {
        parts.remove(this);
        lost++;
        world.after(
            BACKOFF.delayMs(++retries),
            () -> {
              lost--;
              if (end == null) {
                read(streams);
              }
            });
      }
      decide();
    }
  }

  private final World world;
  private final List<Part> parts = new ArrayList<>();

  /** The number of per-shard reads that will be retried. */
  private int lost;

  private long retries;
  private Runnable disarm = () -> {};
  private Runnable cancelReplyTimeout;
  private boolean isMarkedBlocked;

  /** Why the read ends; null while it is in progress. */
  private End end;

  private boolean isDone;

  MultiShardRead(World world) {
    this.world = world;
  }

  /** Starts the read. A timeout of 0 means no limit. */
  void begin(int streams, long timeoutMs) {
    if (timeoutMs > 0) {
      disarm = world.after(timeoutMs, () -> end(End.TIMEOUT));
    }
    int[] all = new int[streams];
    Arrays.setAll(all, stream -> stream);
    read(all);
  }

  private void read(int[] streams) {
    SortedMap<Integer, List<Integer>> byShard = new TreeMap<>();
    for (int stream : streams) {
      byShard.computeIfAbsent(world.shardOf(stream), _ -> new ArrayList<>()).add(stream);
    }
    List<Part> begun = new ArrayList<>();
    byShard.forEach(
        (_, its) -> begun.add(new Part(its.stream().mapToInt(Integer::intValue).toArray())));
    parts.addAll(begun);
    List<Integer> shards = List.copyOf(byShard.keySet());
    for (int i = 0; i < begun.size(); i++) {
      Part part = begun.get(i);
      part.answerNow = world.read(shards.get(i), part.streams, part);
    }
    decide();
  }

  private void decide() {
    if (isDone) {
      return;
    }
    boolean hasAnyResult =
        parts.stream().anyMatch(part -> part.entries != null || part.error != null);
    boolean allShardsResponded = parts.stream().allMatch(part -> part.isFinished || part.isWaiting);
    if (end == null && hasAnyResult) {
      if (allShardsResponded) {
        end(End.ANSWERED);
      } else if (cancelReplyTimeout == null) {
        cancelReplyTimeout = world.after(WAIT_TIMEOUT_MS, () -> end(End.ANSWERED));
      }
    } else if (end != null && parts.stream().allMatch(part -> part.isFinished)) {
      finish();
    } else if (end == null && allShardsResponded && lost == 0 && !isMarkedBlocked) {
      if (world.isClientGone()) {
        end(End.CLIENT_GONE);
      } else {
        isMarkedBlocked = true;
        world.markBlocked();
      }
    }
  }

  /** Ends the wait. Entries from replies in flight are still included. */
  void end(End why) {
    if (end != null) {
      return;
    }
    end = why;
    if (cancelReplyTimeout != null) {
      cancelReplyTimeout.run();
    }
    cancelReplyTimeout = world.after(WAIT_TIMEOUT_MS, this::onRepliesOverdue);
    List.copyOf(parts).stream()
        .filter(part -> part.isWaiting && !part.isFinished)
        .forEach(part -> part.answerNow.run());
    decide();
  }

  private void onRepliesOverdue() {
    if (world.needsAllReplies()) {
      cancelReplyTimeout = world.after(WAIT_TIMEOUT_MS, this::onRepliesOverdue);
      world.withdrawUnsent();
    } else {
      finish();
    }
  }

  private void finish() {
    if (!isDone) {
      isDone = true;
      disarm.run();
      cancelReplyTimeout.run();
      world.end(
          end, parts.stream().filter(part -> part.entries != null || part.error != null).toList());
    }
  }
}
