package io.vedette.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates pipelined commands while slots migrate and shards are added and removed. Every client
 * must get the replies that a single Redis server would give.
 */
class MovingSlotsSimTest {
  private static final int STEPS = 3000;
  private static final int STABLE_KEYS = 30;
  private static final String QUEUE = "queue";

  /** Limits outstanding reply characters, so that parked commands fit the harness's limit. */
  private static final int MAX_AWAITED = 200;

  /** Characters of earlier replies in the text of a failure. */
  private static final int SHOWN = 60;

  /**
   * The simulated masters are so slow that a pipeline can follow moving slots for over a second.
   */
  private static final long PARK_TIMEOUT_MS = 2_000;

  private ProxyHarness proxy;
  private SimShards shards;
  private Random random;
  private final List<String> keys = new ArrayList<>();

  static LongStream seeds() {
    return LongStream.of(1, 2, 3, 4, 5, 6, 120, 138, 172, 189)
        .flatMap(block -> LongStream.of(Seeds.range(block * 1000, 10)))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void clientsSeeSingleServerBehaviorWhileSlotsMove(long seed) {
    run(seed);
  }

  private void run(long seed) {
    random = new Random(seed);
    proxy = ProxyHarness.withParkTimeout(PARK_TIMEOUT_MS);
    shards = new SimShards(proxy, random, 1 + random.nextInt(3));
    keys.clear();
    keys.add(QUEUE);
    List<Actor> actors = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      actors.add(new Pipeliner("c" + i));
    }
    actors.add(new Counter());
    actors.add(new Counter());
    actors.add(new Watcher());
    Popper popper = new Popper();
    actors.add(popper);
    actors.add(new Scanner());
    for (int step = 0; step < STEPS; step++) {
      if (shards.isQuiescent() && random.nextInt(100) == 0) {
        shards.reshape(keys);
      }
      Actor actor = actors.get(random.nextInt(actors.size()));
      actor.hear(seed);
      if (random.nextInt(3) == 0 && actor.client.reading) {
        actor.act();
      }
      shards.step();
      if (random.nextInt(4) == 0) {
        proxy.advance(5);
      }
    }
    shards.settle();
    for (Actor actor : actors) {
      actor.hear(seed);
      assertThat(actor.isDone()).as("seed %s: %s", seed, actor).isTrue();
    }
    assertThat(proxy.core.bufferLimit().bytes()).isZero();
  }

  private abstract class Actor {
    final ProxyHarness.FakeClient client = proxy.client();
    final StringBuilder heard = new StringBuilder();

    void hear(long seed) {
      String more = client.replies();
      if (!more.isEmpty()) {
        heard.append(more).append('|');
        check(seed);
      }
    }

    /** Sends the next commands if the client is ready. */
    abstract void act();

    abstract void check(long seed);

    abstract boolean isDone();
  }

  /** Uses private keys, so it can predict every reply. */
  private final class Pipeliner extends Actor {
    private final String name;
    private final Map<String, String> values = new TreeMap<>();
    private final StringBuilder expected = new StringBuilder();
    private int checked;

    Pipeliner(String name) {
      this.name = name;
      for (int i = 0; i < 6; i++) {
        keys.add(name + "k" + i);
      }
    }

    private String key() {
      return name + "k" + random.nextInt(6);
    }

    @Override
    void act() {
      if (expected.length() - heard.length() > MAX_AWAITED) {
        return;
      }
      String[] commands = new String[1 + random.nextInt(6)];
      for (int i = 0; i < commands.length; i++) {
        commands[i] = command();
      }
      String[] lines = String.join("\n", commands).split("\n");
      client.send(lines);
    }

    private void expect(String reply) {
      expected.append(reply).append('|');
    }

    private String command() {
      String key = key();
      String other = key();
      String value = Integer.toString(random.nextInt(100));
      switch (random.nextInt(8)) {
        case 0, 1 -> {
          values.put(key, value);
          expect("+OK");
          return "SET " + key + " " + value;
        }
        case 2 -> {
          expect(SimShards.bulk(values.get(key)));
          return "GET " + key;
        }
        case 3 -> {
          expect(":" + increment(key));
          return "INCR " + key;
        }
        case 4 -> {
          expect(
              "*3|"
                  + SimShards.bulk(values.get(key))
                  + "|"
                  + SimShards.bulk(values.get(other))
                  + "|"
                  + SimShards.bulk(values.get(key)));
          return "MGET " + key + " " + other + " " + key;
        }
        case 5 -> {
          int count = values.remove(key) == null ? 0 : 1;
          expect(":" + (count + (values.remove(other) == null ? 0 : 1)));
          return "DEL " + key + " " + other;
        }
        case 6 -> {
          values.put(key, value);
          values.put(other, "7");
          expect("+OK");
          return "MSET " + key + " " + value + " " + other + " 7";
        }
        default -> {
          expect("+OK|+QUEUED|+QUEUED");
          String now = SimShards.bulk(values.get(key));
          expect("*2|" + now + "|:" + increment(key));
          return "MULTI\nGET " + key + "\nINCR " + key + "\nEXEC";
        }
      }
    }

    private String increment(String key) {
      return values.merge(key, "1", (old, _) -> Long.toString(Long.parseLong(old) + 1));
    }

    @Override
    void check(long seed) {
      int same = checked;
      int length = Math.min(heard.length(), expected.length());
      while (same < length && heard.charAt(same) == expected.charAt(same)) {
        same++;
      }
      int from = Math.max(0, same - SHOWN);
      assertThat(same)
          .as("seed %s: not %s but %s", seed, expected.substring(from), heard.substring(from))
          .isEqualTo(heard.length());
      checked = same;
    }

    @Override
    boolean isDone() {
      return heard.length() == expected.length();
    }

    @Override
    public String toString() {
      return name + " waits for " + expected.substring(heard.length());
    }
  }

  /** Increments a shared key. No two clients may get the same number. */
  private final class Counter extends Actor {
    private int asked;

    Counter() {
      keys.add("counter");
    }

    @Override
    void act() {
      client.send("INCR counter", "INCR counter");
      asked += 2;
    }

    @Override
    void check(long seed) {
      long last = 0;
      for (String reply : heard.toString().split("\\|")) {
        assertThat(reply).as("seed %s", seed).startsWith(":");
        long now = Long.parseLong(reply.substring(1));
        assertThat(now).as("seed %s", seed).isGreaterThan(last);
        last = now;
      }
    }

    @Override
    boolean isDone() {
      return asked == heard.chars().filter(c -> c == '|').count();
    }
  }

  /** The only writer of a watched key. EXEC must either return null or apply the increment. */
  private final class Watcher extends Actor {
    private long value;
    private boolean isAsking;

    Watcher() {
      keys.add("watched");
    }

    @Override
    void act() {
      if (!isAsking) {
        isAsking = true;
        client.send("WATCH watched", "GET watched", "MULTI", "INCR watched", "EXEC");
      }
    }

    @Override
    void check(long seed) {
      String text = heard.toString();
      String read = "+OK|" + SimShards.bulk(value == 0 ? null : Long.toString(value));
      String begun = read + "|+OK|+QUEUED|*";
      if (text.length() > begun.length()) {
        assertThat(text).as("seed %s", seed).isIn(begun + "-1|", begun + "1|:" + (value + 1) + "|");
        value += text.endsWith("*-1|") ? 0 : 1;
        isAsking = false;
        heard.setLength(0);
      }
    }

    @Override
    boolean isDone() {
      return !isAsking;
    }
  }

  /** Pops elements that another client pushes. Each must arrive once, in order. */
  private final class Popper extends Actor {
    private final ProxyHarness.FakeClient other = proxy.client();
    private boolean isWaiting;
    private int pushed;
    private int popped;

    @Override
    void act() {
      if (random.nextBoolean() && other.reading) {
        other.send("RPUSH " + QUEUE + " " + pushed++);
      } else if (!isWaiting) {
        isWaiting = true;
        client.send("BLPOP " + QUEUE + " 0");
      }
    }

    @Override
    void check(long seed) {
      assertThat(heard.toString())
          .as("seed %s", seed)
          .isEqualTo("*2|$5|queue|" + SimShards.bulk(Integer.toString(popped)) + "|");
      popped++;
      heard.setLength(0);
      isWaiting = false;
    }

    @Override
    boolean isDone() {
      return !isWaiting || popped == pushed;
    }
  }

  /** Lists all keys, and must find every key that exists throughout. */
  private final class Scanner extends Actor {
    private final TreeSet<String> stable = new TreeSet<>();
    private final TreeSet<String> found = new TreeSet<>();
    private String cursor = "0";
    private boolean isAsking;
    private boolean isAskingForAll;
    private int calls;

    Scanner() {
      String[] lines = new String[STABLE_KEYS];
      Arrays.setAll(lines, i -> "SET stable" + i + " 1");
      for (int i = 0; i < STABLE_KEYS; i++) {
        stable.add("stable" + i);
      }
      client.send(lines);
      shards.settle();
      client.replies();
      keys.addAll(stable);
    }

    @Override
    void act() {
      if (!isAsking) {
        isAsking = true;
        isAskingForAll = cursor.equals("0") && random.nextInt(3) == 0;
        client.send(isAskingForAll ? "KEYS *" : "SCAN " + cursor);
      }
    }

    @Override
    void check(long seed) {
      String[] words = heard.toString().split("\\|");
      heard.setLength(0);
      isAsking = false;
      if (isAskingForAll) {
        List<String> all = new ArrayList<>();
        for (int i = 2; i < words.length; i += 2) {
          all.add(words[i]);
        }
        assertThat(all).as("seed %s", seed).containsAll(stable).doesNotHaveDuplicates();
        return;
      }
      assertThat(words[0]).as("seed %s", seed).isEqualTo("*2");
      cursor = words[2];
      assertThat(Long.parseLong(cursor)).isBetween(0L, 1L << 53);
      for (int i = 5; i < words.length; i += 2) {
        found.add(words[i]);
      }
      calls++;
      if (cursor.equals("0")) {
        assertThat(found).as("seed %s", seed).containsAll(stable);
        found.clear();
        calls = 0;
      }
    }

    @Override
    boolean isDone() {
      return !isAsking && calls < STEPS / 10;
    }
  }
}
