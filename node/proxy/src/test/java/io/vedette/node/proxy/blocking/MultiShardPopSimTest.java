package io.vedette.node.proxy.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.blocking.MultiShardPop.End;
import io.vedette.node.proxy.blocking.MultiShardPop.Look;
import io.vedette.testkit.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates blocking pops across shards with delays, lost connections, slot migrations and
 * competing clients. No element may be duplicated or lost, no client may have two pops in flight,
 * and no client may stay blocked while an element is available.
 */
class MultiShardPopSimTest {
  private static final int SHARDS = 3;
  private static final int KEYS = 6;
  private static final int CLIENTS = 8;
  private static final int PUSHES = 300;
  private static final long TROUBLE_MS = 5_000;

  private record Event(long atMs, long number, Runnable task) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
  private final List<Deque<Integer>> lists = new ArrayList<>();
  private final int[] home = new int[KEYS];
  private final List<Waiting> waiting = new ArrayList<>();
  private final Set<Integer> given = new HashSet<>();
  private final Set<Integer> stolen = new HashSet<>();
  private final Set<Integer> unknown = new HashSet<>();
  private Random random;
  private long nowMs;
  private long count;
  private int attempts;

  /** A wait that is registered on a shard. */
  private static final class Waiting {
    final Client client;
    final int shard;
    final int[] keys;
    final Look look;
    int offered = -1;

    Waiting(Client client, int shard, int[] keys, Look look) {
      this.client = client;
      this.shard = shard;
      this.keys = keys;
      this.look = look;
    }
  }

  static long[] seeds() {
    return Seeds.range(1_000, 200);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noElementIsPoppedTwiceOrLost(long seed) {
    run(seed);
  }

  private Runnable after(long delayMs, Runnable task) {
    Event event = new Event(nowMs + delayMs, ++count, task);
    events.add(event);
    return () -> events.remove(event);
  }

  private boolean isTroubled() {
    return nowMs < TROUBLE_MS;
  }

  private void run(long seed) {
    random = new Random(seed);
    nowMs = 0;
    attempts = 0;
    events.clear();
    lists.clear();
    waiting.clear();
    given.clear();
    stolen.clear();
    unknown.clear();
    for (int key = 0; key < KEYS; key++) {
      lists.add(new ArrayDeque<>());
      home[key] = key % SHARDS;
    }
    for (int i = 0; i < CLIENTS; i++) {
      after(random.nextInt(20), () -> new Client().begin());
    }
    for (int i = 0; i < PUSHES; i++) {
      int element = i;
      after(random.nextInt(2 * (int) TROUBLE_MS), () -> push(random.nextInt(KEYS), element));
    }
    for (int i = 0; i < 40; i++) {
      after(random.nextInt((int) TROUBLE_MS), this::problemReason);
    }
    while (!events.isEmpty() && nowMs < 10 * TROUBLE_MS) {
      Event next = events.poll();
      nowMs = next.atMs;
      next.task.run();
    }
    assertThat(lists).as("seed %s", seed).allMatch(Deque::isEmpty);
    assertThat(given.size() + stolen.size() + unknown.size()).isEqualTo(PUSHES);
    assertThat(given).hasSizeGreaterThan(PUSHES / 2);
    assertThat(attempts).as("attempts").isLessThan(2 * PUSHES);
  }

  private void push(int key, int element) {
    lists.get(key).add(element);
    serve(key);
  }

  private void problemReason() {
    int shard = random.nextInt(SHARDS);
    if (random.nextBoolean()) {
      lose(each -> each.shard == shard);
    } else {
      int key = random.nextInt(KEYS);
      home[key] = shard;
      lose(each -> Arrays.stream(each.keys).anyMatch(its -> its == key));
    }
    int key = random.nextInt(KEYS);
    if (!lists.get(key).isEmpty()) {
      stolen.add(lists.get(key).remove());
    }
  }

  private void lose(java.util.function.Predicate<Waiting> which) {
    for (Waiting each : List.copyOf(waiting)) {
      if (which.test(each)) {
        waiting.remove(each);
        after(random.nextInt(5), each.look::onLost);
      }
    }
    for (int key = 0; key < KEYS; key++) {
      serve(key);
    }
  }

  /**
   * Offers a key's remaining elements to waiting clients, as {@code Offers} does on a real shard.
   */
  private void serve(int key) {
    long offered = waiting.stream().filter(each -> each.offered == key).count();
    for (Waiting each : List.copyOf(waiting)) {
      if (offered < lists.get(key).size()
          && each.offered < 0
          && each.shard == home[key]
          && Arrays.stream(each.keys).anyMatch(its -> its == key)) {
        offer(each, key);
        offered++;
      }
    }
  }

  private void offer(Waiting to, int key) {
    to.offered = key;
    int which = Arrays.binarySearch(to.keys, key);
    after(1 + random.nextInt(4), () -> to.look.onOffer(which));
  }

  /** Pops repeatedly until it disconnects. */
  private final class Client implements MultiShardPop.World {
    private MultiShardPop pop = new MultiShardPop(this, KEYS);
    private boolean isTaking;
    private boolean isGone;
    private boolean isAnswered;
    private boolean isMarkedBlocked;

    void begin() {
      pop.begin(random.nextInt(4) == 0 ? 1 + random.nextInt(300) : 0);
      if (isTroubled() && random.nextInt(10) == 0) {
        after(
            random.nextInt(100),
            () -> {
              isGone = true;
              if (isMarkedBlocked) {
                pop.end(End.CLIENT_GONE);
              }
            });
      }
    }

    @Override
    public int shardOf(int key) {
      return home[key];
    }

    @Override
    public Runnable look(int shard, int[] keys, Look look) {
      Waiting here = new Waiting(this, shard, keys, look);
      // Replies and cancellations arrive in order. After a reconnect, however, a parked request may
      // be sent without its cancellation.
      boolean isParked = random.nextInt(20) == 0;
      long arrivesMs = isParked ? 60 : 3;
      long arrivedMs = nowMs + arrivesMs;
      after(
          arrivesMs,
          () -> {
            if (isTroubled() && random.nextInt(50) == 0
                || Arrays.stream(keys).anyMatch(key -> home[key] != shard)) {
              after(2, look::onLost);
              return;
            }
            waiting.add(here);
            Arrays.stream(keys).forEach(MultiShardPopSimTest.this::serve);
            if (here.offered < 0) {
              after(isTroubled() && random.nextInt(20) == 0 ? 400 : 2, look::onWaiting);
            }
          });
      return () -> {
        if (nowMs >= arrivedMs || !isParked) {
          after(
              3,
              () -> {
                if (waiting.remove(here)) {
                  Arrays.stream(keys).forEach(MultiShardPopSimTest.this::serve);
                }
              });
        }
      };
    }

    @Override
    public void take(int shard, int[] keys, Runnable endOffer) {
      assertThat(isTaking).as("one attempt at a time").isFalse();
      assertThat(isGone || isAnswered).as("somebody takes it").isFalse();
      assertThat(keys).isNotEmpty();
      isTaking = true;
      attempts++;
      after(3, () -> taken(shard, keys));
      endOffer.run();
    }

    private void taken(int shard, int[] keys) {
      int fate = isTroubled() ? random.nextInt(30) : 9;
      if (fate == 0 || Arrays.stream(keys).anyMatch(key -> home[key] != shard)) {
        answer(pop::onPopFailed);
        return;
      }
      Integer element = null;
      for (int key : keys) {
        element = element == null ? lists.get(key).poll() : element;
      }
      if (element == null) {
        answer(pop::onEmptyPop);
      } else {
        boolean isKnown = fate > 1;
        assertThat((isKnown ? given : unknown).add(element)).as("given once").isTrue();
        answer(pop::onAnswered);
      }
    }

    private void answer(Runnable how) {
      after(
          random.nextInt(5),
          () -> {
            isTaking = false;
            how.run();
          });
    }

    @Override
    public boolean hasMaster(int shard) {
      return shard % 2 == 0;
    }

    @Override
    public boolean isSilent(int shard) {
      return false;
    }

    @Override
    public void markSilent(int shard) {
      // The shard is queried normally the next time.
    }

    @Override
    public boolean isClientGone() {
      return isGone;
    }

    @Override
    public void markBlocked() {
      isMarkedBlocked = true;
      if (isGone) {
        pop.end(End.CLIENT_GONE);
      }
    }

    @Override
    public void end(End how) {
      assertThat(isAnswered).as("one answer").isFalse();
      isAnswered = true;
      after(random.nextInt(10), () -> new Client().begin());
    }

    @Override
    public Runnable after(long delayMs, Runnable task) {
      return MultiShardPopSimTest.this.after(delayMs, task);
    }
  }
}
