package io.vedette.node.proxy.blocking;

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
 * replied delays later keys by at most {@link #WAIT_TIMEOUT_MS}. The class does no I/O.
 */
final class MultiShardPop {
  /** How long keys wait for what a shard says of earlier ones. */
  static final long WAIT_TIMEOUT_MS = 200;

  /** After how long a shard is asked again that could not say anything; twice as long each time. */
  static final long FIRST_PAUSE_MS = 10;

  static final long LONGEST_PAUSE_MS = 1000;

  /** The shards, the client, and time. Keys are given by their place in the command, from 0. */
  interface World {
    /** Which shard has a key now. */
    int shardOf(int key);

    /**
     * Asks a shard to say, once, that it has something for one of these keys. Its answer goes to
     * the look, as does the news that there will be none.
     *
     * @return what tells the shard that nobody looks any more, or that its offer has been used
     */
    Runnable look(int shard, int[] keys, Look look);

    /**
     * Asks a shard for an element of the first of these keys that has any, without waiting.
     *
     * @param endOffer to be run when the element is taken, or right behind the question
     */
    void take(int shard, int[] keys, Runnable endOffer);

    /** Whether a shard has let others wait for its answer, and was not heard since. */
    boolean isSilent(int shard);

    /** A shard has let others wait for its answer. */
    void markSilent(int shard);

    /** Whether the client's connection is closed. */
    boolean isClientGone();

    /** From now on the client is seen to wait; it may be sent away for that. */
    void markBlocked();

    /** The end: what the client is answered, unless an element or error was its answer. */
    void end(End end);

    /** Does something later; returns what calls that off. */
    Runnable after(long delayMs, Runnable task);
  }

  /** How it ends without an element. */
  enum End {
    TIMEOUT,
    UNBLOCKED,
    CLIENT_GONE,

    /** The answer that the shard gave. */
    ANSWERED
  }

  private enum State {
    LOOKING,
    TAKING,
    DONE
  }

  /** The search for an element on one shard. */
  final class Look {
    private final int shard;
    private final int[] keys;
    private Runnable end = () -> {};

    /** The shard owes an answer for which later keys wait. */
    private boolean awaited;

    /** The key that has something; negative if none is known. */
    private int offered = -1;

    private Look(int shard, int[] keys) {
      this.shard = shard;
      this.keys = keys;
    }

    /** Whether nobody looks there any more. */
    boolean isOver() {
      return !looks.contains(this);
    }

    /** There is nothing yet: the shard will say when there is. */
    void onWaiting() {
      if (looks.contains(this)) {
        awaited = false;
        pauseMs = FIRST_PAUSE_MS;
        decide();
      } else {
        // It was ended over a connection that is lost.
        end.run();
      }
    }

    /**
     * There is something.
     *
     * @param which of its keys, from 0
     */
    void onOffer(int which) {
      if (looks.contains(this)) {
        awaited = false;
        offered = keys[Math.min(which, keys.length - 1)];
        pauseMs = FIRST_PAUSE_MS;
        decide();
      } else {
        end.run();
      }
    }

    /** The shard will not say anything: its master is another one, or has these keys no more. */
    void onLost() {
      if (looks.contains(this)) {
        // Until the client blocks, these keys keep their priority: they may have elements.
        awaited &= !waits;
        offered = -1;
        later(
            () -> {
              if (looks.remove(this)) {
                look(keys);
              }
            });
        decide();
      }
    }
  }

  private final World world;
  private final int keys;
  private final List<Look> looks = new ArrayList<>();
  private State state = State.LOOKING;
  private Runnable disarm = () -> {};

  /** Ends the patience with shards that owe an answer; null if there is none. */
  private Runnable hurry;

  private long pauseMs = FIRST_PAUSE_MS;

  /** Whether the client is seen to wait. */
  private boolean waits;

  /** Why it is to wait no more; null while it may. */
  private End end;

  /**
   * @param keys how many
   */
  MultiShardPop(World world, int keys) {
    this.world = world;
    this.keys = keys;
  }

  /** Begins, to end after so long; 0: never. */
  void begin(long timeoutMs) {
    if (timeoutMs > 0) {
      disarm = world.after(timeoutMs, () -> end(End.TIMEOUT));
    }
    lookAtAll();
  }

  private void lookAtAll() {
    int[] all = new int[keys];
    Arrays.setAll(all, key -> key);
    look(all);
  }

  /** Asks the shards that have these keys, in their order. */
  private void look(int[] at) {
    SortedMap<Integer, List<Integer>> byShard = new TreeMap<>();
    for (int key : at) {
      byShard.computeIfAbsent(world.shardOf(key), _ -> new ArrayList<>()).add(key);
    }
    List<Look> begun = new ArrayList<>();
    byShard.forEach(
        (shard, its) -> {
          Look look = new Look(shard, its.stream().mapToInt(Integer::intValue).toArray());
          look.awaited = !world.isSilent(shard);
          begun.add(look);
        });
    looks.addAll(begun);
    for (Look look : begun) {
      look.end = world.look(look.shard, look.keys, look);
    }
    decide();
  }

  private void later(Runnable task) {
    world.after(pauseMs, task);
    pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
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
    for (Look look : looks) {
      if (look.offered >= 0 && (best == null || look.offered < best.offered)) {
        next = best == null ? keys : best.offered;
        best = look;
      } else if (look.offered >= 0) {
        next = Math.min(next, look.offered);
      }
    }
    int before = best == null ? keys : best.offered;
    if (looks.stream().anyMatch(look -> look.awaited && look.keys[0] < before)) {
      bePatient();
      return;
    }
    hurry();
    if (best != null) {
      take(best, next);
    } else if (end != null) {
      finish(end);
    } else if (!waits) {
      waits = true;
      world.markBlocked();
    }
  }

  private void bePatient() {
    if (hurry == null) {
      List<Look> awaited = looks.stream().filter(look -> look.awaited).toList();
      hurry = world.after(WAIT_TIMEOUT_MS, () -> passOver(awaited));
    }
  }

  private void hurry() {
    if (hurry != null) {
      hurry.run();
      hurry = null;
    }
  }

  private void passOver(List<Look> late) {
    hurry = null;
    for (Look look : late) {
      if (look.awaited && looks.contains(look)) {
        look.awaited = false;
        world.markSilent(look.shard);
      }
    }
    decide();
  }

  /**
   * @param next the first key that another shard has something for
   */
  private void take(Look from, int next) {
    state = State.TAKING;
    looks.remove(from);
    endLooks();
    if (Arrays.stream(from.keys).allMatch(key -> world.shardOf(key) == from.shard)) {
      int[] asked = Arrays.stream(from.keys).filter(key -> key < next).toArray();
      world.take(from.shard, asked, from.end);
    } else {
      onPopFailed();
      from.end.run();
    }
  }

  private void endLooks() {
    List<Look> ended = List.copyOf(looks);
    looks.clear();
    ended.forEach(look -> look.end.run());
  }

  /** The shard had nothing any more. */
  void onEmptyPop() {
    if (end != null && (waits || end != End.TIMEOUT)) {
      finish(end);
    } else {
      state = State.LOOKING;
      lookAtAll();
    }
  }

  /** The shard was not asked: its master is another one, or has these keys no more. */
  void onPopFailed() {
    later(this::onEmptyPop);
  }

  /** The client has its answer. */
  void onAnswered() {
    finish(End.ANSWERED);
  }

  /** The client is to wait no longer. What is being taken is its answer all the same. */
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
      state = State.DONE;
      disarm.run();
      hurry();
      endLooks();
      world.end(how);
    }
  }
}
