package io.vedette.node.proxy.blocking;

import io.vedette.runtime.retry.Backoff;
import io.vedette.runtime.state.ProtocolState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state machine of a blocking pop whose keys are on several shards. It first asks every shard
 * to report when an element is available, which removes nothing. When a shard reports one, it stops
 * looking and sends a non-blocking pop to that shard. If another client was faster, it starts
 * looking again. At most one pop is therefore in flight at any time.
 *
 * <pre>
 *            no shard has an element: the client blocks
 *               ┌──┐
 *   begin ──▶ LOOKING ─── a shard has an element ────▶ TAKING ─── popped, or unknown ────▶ DONE
 *               │  ▲                                     │                                  ▲
 *               │  └──────────── nothing left ───────────┘                                  │
 *               └─────────────── timeout, unblocked, or client disconnected ────────────────┘
 * </pre>
 *
 * <p>If several shards have elements, the first key in argument order wins. A shard that has not
 * replied delays later keys by {@link #WAIT_TIMEOUT_MS} if it has no master, and by {@link
 * #SLOW_MASTER_TIMEOUT_MS} at most. The class does no I/O.
 */
final class MultiShardPop {
  /** How long a pop with an available element waits for replies from the shards of earlier keys. */
  static final long WAIT_TIMEOUT_MS = 200;

  /**
   * How long it waits for a master that is connected, so that a busy machine keeps the keys'
   * priority.
   */
  static final long SLOW_MASTER_TIMEOUT_MS = 5 * WAIT_TIMEOUT_MS;

  /** The delays before retrying an unavailable shard. */
  private static final Backoff BACKOFF = new Backoff(10, 1_000);

  /** Access to the shards, the client and timers. Keys are identified by index, from 0. */
  interface World {
    int shardOf(int key);

    /**
     * Asks a shard to report once when one of these keys has an element. The result or failure goes
     * to {@code look}.
     *
     * @return an action that cancels the request or releases the shard's offer
     */
    Runnable look(int shard, int[] keys, Look look);

    /**
     * Sends a non-blocking pop for the first non-empty key among these.
     *
     * @param endOffer must run after the pop completes, or be pipelined right after it
     */
    void take(int shard, int[] keys, Runnable endOffer);

    /** Whether a shard missed the reply timeout and has not responded since. */
    boolean isSilent(int shard);

    /** Whether a master accepts the requests for this shard, even if it is slow. */
    boolean hasMaster(int shard);

    /** Records that a shard missed the reply timeout. */
    void markSilent(int shard);

    /** Whether the client's connection is closed. */
    boolean isClientGone();

    /** Marks the client as blocked. The session closes if the client's input has ended. */
    void markBlocked();

    /** Completes the command, and replies unless an element or error was already sent. */
    void end(End end);

    /** Runs a task after a delay; returns an action that cancels it. */
    Runnable after(long delayMs, Runnable task);
  }

  /** Why the pop ends. */
  enum End {
    TIMEOUT,
    UNBLOCKED,
    CLIENT_GONE,

    /** The client gets a shard's reply. */
    ANSWERED
  }

  private enum State implements ProtocolState<State> {
    LOOKING,
    TAKING,
    DONE;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case LOOKING -> next == TAKING || next == DONE;
        case TAKING -> next == LOOKING || next == DONE;
        case DONE -> false;
      };
    }
  }

  /** The search for an element on one shard. */
  final class Look {
    private final int shard;
    private final int[] keys;
    private Runnable end = () -> {};

    /** Whether later keys are waiting for this shard's reply. */
    private boolean awaited;

    /** The index of the key that has an element; negative if none is known. */
    private int offered = -1;

    private long awaitedMs;

    private Look(int shard, int[] keys) {
      this.shard = shard;
      this.keys = keys;
    }

    /** Whether this search has ended. */
    boolean isFinished() {
      return !shardProbes.contains(this);
    }

    /** Called when the shard has no element yet and will report when it has one. */
    void onWaiting() {
      if (shardProbes.contains(this)) {
        awaited = false;
        retries = 0;
        decide();
      } else {
        // Cancel again: the first cancellation went over a connection that was lost.
        end.run();
      }
    }

    /**
     * Called when the shard has an element.
     *
     * @param which the index among this search's keys
     */
    void onOffer(int which) {
      if (shardProbes.contains(this)) {
        awaited = false;
        offered = keys[Math.min(which, keys.length - 1)];
        retries = 0;
        decide();
      } else {
        end.run();
      }
    }

    /** Called when the shard's master has changed or the keys have moved. */
    void onLost() {
      if (shardProbes.contains(this)) {
        // Until the client blocks, these keys keep their priority: they may have elements.
        awaited &= !waits;
        offered = -1;
        later(() -> {
          if (shardProbes.remove(this)) {
            look(keys);
          }
        });
        decide();
      }
    }
  }

  private final World world;
  private final int keys;
  private final List<Look> shardProbes = new ArrayList<>();
  private State state = State.LOOKING;
  private Runnable disarm = () -> {};

  /** Cancels the timeout for outstanding shard replies; null if none is running. */
  private Runnable cancelReplyTimeout;

  private long retries;

  /** Whether the client is marked as blocked. */
  private boolean waits;

  /** The reason to end the wait; null while it may continue. */
  private End end;

  MultiShardPop(World world, int keys) {
    this.world = world;
    this.keys = keys;
  }

  /** Starts the pop. A timeout of 0 means no limit. */
  void begin(long timeoutMs) {
    if (timeoutMs > 0) {
      disarm = world.after(timeoutMs, () -> end(End.TIMEOUT));
    }
    probeAllKeys();
  }

  private void probeAllKeys() {
    int[] all = new int[keys];
    Arrays.setAll(all, key -> key);
    look(all);
  }

  /** Starts a search on each shard that owns some of these keys, in shard order. */
  private void look(int[] at) {
    SortedMap<Integer, List<Integer>> byShard = new TreeMap<>();
    for (int key : at) {
      byShard.computeIfAbsent(world.shardOf(key), _ -> new ArrayList<>()).add(key);
    }
    List<Look> begun = new ArrayList<>();
    byShard.forEach((shard, its) -> {
      Look look = new Look(shard, its.stream().mapToInt(Integer::intValue).toArray());
      look.awaited = !world.isSilent(shard);
      begun.add(look);
    });
    shardProbes.addAll(begun);
    for (Look look : begun) {
      look.end = world.look(look.shard, look.keys, look);
    }
    decide();
  }

  private void later(Runnable task) {
    world.after(BACKOFF.delayMs(++retries), task);
  }

  private void decide() {
    if (state != State.LOOKING) {
      return;
    }
    if (world.isClientGone()) {
      finish(End.CLIENT_GONE);
      return;
    }
    Look best = null;
    int next = keys;
    for (Look look : shardProbes) {
      if (look.offered >= 0 && (best == null || look.offered < best.offered)) {
        next = best == null ? keys : best.offered;
        best = look;
      } else if (look.offered >= 0) {
        next = Math.min(next, look.offered);
      }
    }
    int before = best == null ? keys : best.offered;
    if (shardProbes.stream().anyMatch(look -> look.awaited && look.keys[0] < before)) {
      startReplyTimeout();
      return;
    }
    cancelReplyTimeout();
    if (best != null) {
      take(best, next);
    } else if (end != null) {
      finish(end);
    } else if (!waits) {
      waits = true;
      world.markBlocked();
    }
  }

  private void startReplyTimeout() {
    if (cancelReplyTimeout == null) {
      List<Look> awaited = shardProbes.stream().filter(look -> look.awaited).toList();
      cancelReplyTimeout = world.after(WAIT_TIMEOUT_MS, () -> skipLateShards(awaited));
    }
  }

  private void cancelReplyTimeout() {
    if (cancelReplyTimeout != null) {
      cancelReplyTimeout.run();
      cancelReplyTimeout = null;
    }
  }

  private void skipLateShards(List<Look> late) {
    cancelReplyTimeout = null;
    for (Look look : late) {
      look.awaitedMs += WAIT_TIMEOUT_MS;
      boolean isLate = look.awaitedMs >= SLOW_MASTER_TIMEOUT_MS || !world.hasMaster(look.shard);
      if (isLate && look.awaited && shardProbes.contains(look)) {
        look.awaited = false;
        world.markSilent(look.shard);
      }
    }
    decide();
  }

  /**
   * Pops from the shard that has reported an element.
   *
   * @param next the index of the first key for which another shard has an element; only earlier
   *     keys are tried
   */
  private void take(Look from, int next) {
    transitionTo(State.TAKING);
    shardProbes.remove(from);
    cancelProbes();
    if (Arrays.stream(from.keys).allMatch(key -> world.shardOf(key) == from.shard)) {
      int[] asked = Arrays.stream(from.keys).filter(key -> key < next).toArray();
      world.take(from.shard, asked, from.end);
    } else {
      onPopFailed();
      from.end.run();
    }
  }

  private void cancelProbes() {
    List<Look> ended = List.copyOf(shardProbes);
    shardProbes.clear();
    ended.forEach(look -> look.end.run());
  }

  /** Called when the offered element was already gone. */
  void onEmptyPop() {
    if (end != null && (waits || end != End.TIMEOUT)) {
      finish(end);
    } else {
      transitionTo(State.LOOKING);
      probeAllKeys();
    }
  }

  /** Called when the pop did not run, because the master changed or the keys moved. */
  void onPopFailed() {
    later(this::onEmptyPop);
  }

  /** Called when a shard's reply goes to the client. */
  void onAnswered() {
    finish(End.ANSWERED);
  }

  /** Ends the wait. The result of a pop in flight still goes to the client. */
  void end(End why) {
    if (end == null || why == End.CLIENT_GONE) {
      end = why;
    }
    if (state == State.LOOKING && (waits || why == End.CLIENT_GONE)) {
      finish(end);
    } else {
      decide();
    }
  }

  private void finish(End how) {
    if (state != State.DONE) {
      transitionTo(State.DONE);
      disarm.run();
      cancelReplyTimeout();
      cancelProbes();
      world.end(how);
    }
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
