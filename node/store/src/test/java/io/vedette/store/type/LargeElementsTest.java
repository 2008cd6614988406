package io.vedette.store.type;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs random commands on elements that are stored in pieces, and compares them with a model. */
class LargeElementsTest {
  private static final int PIECE = SplitBytes.PIECE_BYTES;
  private static final int LIMIT = SplitBytes.MAX_UNSPLIT_BYTES;
  private static final byte[] KEY = {'k'};

  private final Random random = new Random(Seeds.one());
  private final CommandRunner redis = runner();
  private final List<String> elements =
      IntStream.of(1, 9, 700, LIMIT, LIMIT + 1, 5 * PIECE, 100_000, 100_000)
          .mapToObj(this::letters)
          .toList();

  private static CommandRunner runner() {
    return new CommandRunner(commands -> {
      Types.register(commands);
      KeyCommands.register(commands);
    });
  }

  @Test
  void listsMatchTheModel() throws RdbException {
    List<String> model = new ArrayList<>();
    check(() -> changeList(model), key -> "LRANGE " + key + " 0 -1", () -> array(model));
  }

  private void changeList(List<String> model) {
    String element = pick(elements);
    int found = model.indexOf(element);
    int index = random.nextInt(Math.max(1, model.size()));
    switch (model.size() < 3 ? 0 : model.size() > 10 ? 1 : random.nextInt(9)) {
      case 1 -> expect("RPOP k", bulk(model.removeLast()));
      case 2 -> {
        model.set(index, element);
        expect("LSET k " + index + " " + element, "+OK");
      }
      case 3 -> {
        String pivot = model.get(index);
        model.add(model.indexOf(pivot) + 1, element);
        expect("LINSERT k AFTER " + pivot + " " + element, ":" + model.size());
      }
      case 4 -> expect("LREM k 1 " + element, model.remove(element) ? ":1" : ":0");
      case 5 -> expect("LPOS k " + element, found < 0 ? "$-1" : ":" + found);
      case 6 -> {
        model.addLast(model.removeFirst());
        expect("LMOVE k k LEFT RIGHT", bulk(model.getLast()));
      }
      case 7 -> expect("LINDEX k " + index, bulk(model.get(index)));
      default -> {
        model.addFirst(element);
        expect("LPUSH k " + element, ":" + model.size());
      }
    }
  }

  @Test
  void streamsMatchTheModel() throws RdbException {
    TreeMap<Integer, String> model = new TreeMap<>();
    int[] last = {0};
    check(
        () -> changeStream(model, ++last[0]),
        key -> "XRANGE " + key + " - +",
        () -> entries(model.values()));
  }

  private void changeStream(TreeMap<Integer, String> model, int next) {
    int id = model.isEmpty() ? 0 : pick(List.copyOf(model.keySet()));
    switch (model.size() < 3 ? 0 : random.nextInt(10)) {
      case 1 -> {
        model.remove(id);
        expect("XDEL k " + id + "-1", ":1");
      }
      case 2 -> {
        expect("XTRIM k MINID " + id, ":" + model.headMap(id).size());
        model.headMap(id).clear();
      }
      case 3 ->
          expect("XREVRANGE k " + id + " -", entries(model.headMap(id, true).reversed().values()));
      case 4 -> expect("XRANGE k " + id + " + COUNT 1", entries(List.of(model.get(id))));
      case 5 -> redis.keyspace().limits().streamNodeMaxBytes = pick(List.of(0, 4096, 4096));
      default -> {
        List<String> pair = List.of(pick(elements), pick(elements));
        model.put(next, "*2 " + bulk(next + "-1") + " " + array(pair));
        expect("XADD k " + next + "-1 " + String.join(" ", pair), bulk(next + "-1"));
      }
    }
  }

  @Test
  void hashesMatchTheModel() throws RdbException {
    TreeMap<String, String> model = new TreeMap<>();
    check(() -> changeHash(model), key -> "HMGET " + key + " a b c d", () -> fields(model));
  }

  private void changeHash(TreeMap<String, String> model) {
    String field = pick(List.of("a", "b", "c", "d"));
    String value = model.get(field);
    switch (model.size() < 2 || value == null ? 0 : random.nextInt(8)) {
      case 1 -> {
        model.remove(field);
        expect("HDEL k " + field, ":1");
      }
      case 2 -> expect("HSTRLEN k " + field, ":" + value.length());
      case 3 -> expect("HEXPIRE k 100 FIELDS 1 " + field, "*1 :1");
      case 4 -> expect("HSCAN k 0 MATCH " + field, "*2 $1 0 " + array(List.of(field, value)));
      case 5 -> {
        String pair = bulk(field) + " " + bulk(value);
        assertThat(redis.run("HGETALL k").contains(pair)).isTrue();
        assertThat(redis.run("HRANDFIELD k 9 WITHVALUES").contains(pair)).isTrue();
        assertThat(redis.run("HKEYS k")).hasSize(array(model.keySet()).length());
      }
      default -> {
        model.put(field, pick(elements));
        expect("HSET k " + field + " " + model.get(field), value == null ? ":1" : ":0");
      }
    }
  }

  private static String fields(TreeMap<String, String> model) {
    return entries(
        Stream.of("a", "b", "c", "d")
            .map(field -> model.containsKey(field) ? bulk(model.get(field)) : "$-1")
            .toList());
  }

  @Test
  void setsMatchTheModel() throws RdbException {
    TreeSet<String> model = new TreeSet<>();
    check(() -> changeSet(model), key -> "SORT " + key + " ALPHA", () -> array(model));
  }

  private void changeSet(TreeSet<String> model) {
    String element = pick(elements);
    switch (model.size() < 3 ? 0 : random.nextInt(8)) {
      case 1 -> expect("SREM k " + element, model.remove(element) ? ":1" : ":0");
      case 2 -> expect("SISMEMBER k " + element, model.contains(element) ? ":1" : ":0");
      case 3 -> {
        redis.run("SPOP k");
        assertThat(model.remove(redis.lastBulk())).isTrue();
      }
      case 4 -> {
        model.add(element);
        redis.run("DEL other");
        redis.run("SADD other " + element);
        expect("SUNIONSTORE k other k", ":" + model.size());
        expect("SINTER k other", array(List.of(element)));
        expect("SSCAN other 0", "*2 $1 0 " + array(List.of(element)));
      }
      default -> expect("SADD k " + element, model.add(element) ? ":1" : ":0");
    }
  }

  @Test
  void bitmapsMatchTheModel() throws RdbException {
    Bitmap model = new Bitmap();
    check(() -> changeBitmap(model), key -> "GET " + key, () -> bulk(model.text()));
  }

  private void changeBitmap(Bitmap model) {
    // Prefer offsets at the borders between pieces.
    int bit = Math.max(0, 8 * PIECE * random.nextInt(9) + random.nextInt(-40, 40));
    int last = bit + random.nextInt(24 * PIECE);
    int bits = 8 * model.bytes.length;
    String element = pick(elements);
    switch (bits == 0 ? 0 : random.nextInt(10)) {
      case 1 -> expect("GETBIT k " + bit, ":" + model.get(bit, 1));
      case 2 -> {
        long value = random.nextLong(1L << 50);
        expect("BITFIELD k SET u50 " + bit + " " + value, "*1 :" + model.get(bit, 50));
        model.set(bit, 50, value);
      }
      case 3 -> expect("BITFIELD_RO k GET i64 " + bit, "*1 :" + model.get(bit, 64));
      case 4 ->
          expect("BITCOUNT k " + bit + " " + last + " BIT", ":" + model.ones(bit, last).count());
      case 5 -> {
        int found = model.ones(bit, last).findFirst().orElse(-1);
        expect("BITPOS k 1 " + bit + " " + last + " BIT", ":" + found);
      }
      case 6 -> {
        model.write(bit / 8, element);
        expect("SETRANGE k " + bit / 8 + " " + element, ":" + model.bytes.length);
      }
      case 7 -> {
        model.bytes = element.getBytes(ISO_8859_1);
        expect("SET k " + element, "+OK");
        // Unpacks a small string, because only a value object has views and savepoints.
        expect("SETRANGE k 0 " + element.charAt(0), ":" + element.length());
      }
      case 8 -> {
        model.xor(element);
        expect("SET other " + element, "+OK");
        expect("BITOP XOR k other k", ":" + model.bytes.length);
      }
      default -> {
        expect("SETBIT k " + bit + " 1", ":" + model.get(bit, 1));
        model.set(bit, 1, 1);
      }
    }
  }

  @Test
  void aStringTooLongForCompressionIsSavedInParts() throws RdbException {
    expect("SETBIT k 140000000 1", ":0");
    FrozenValue frozen = value().freeze();
    expect("SETBIT k 5 1", ":0");
    CommandRunner loaded = runner();
    OneValueRdb.load(loaded.keyspace(), OneValueRdb.of(frozen));
    assertThat(loaded.run("BITPOS k 1")).isEqualTo(":140000000");
    assertThat(loaded.run("STRLEN k")).isEqualTo(":17500001");
  }

  @Test
  void paddingBeyondTheHeapSizeIsRejected() {
    long heapBytes = Runtime.getRuntime().maxMemory();
    if (heapBytes < Integer.MAX_VALUE - 2) {
      redis.keyspace().maxStringBytes(Integer.MAX_VALUE);
      assertThat(redis.run("SETRANGE k " + (heapBytes + 1) + " x")).startsWith("-OOM");
    }
  }

  private static final class Bitmap {
    byte[] bytes = {};

    String text() {
      return new String(bytes, ISO_8859_1);
    }

    void extend(int length) {
      bytes = length > bytes.length ? Arrays.copyOf(bytes, length) : bytes;
    }

    long get(int first, int bits) {
      long value = 0;
      for (int bit = first; bit < first + bits; bit++) {
        value = value << 1 | (bit / 8 < bytes.length ? bytes[bit / 8] >> 7 - bit % 8 & 1 : 0);
      }
      return value;
    }

    IntStream ones(int first, int last) {
      return IntStream.rangeClosed(first, last).filter(bit -> get(bit, 1) == 1);
    }

    void set(int first, int bits, long value) {
      extend((first + bits + 7) / 8);
      for (int bit = first; bit < first + bits; bit++) {
        long difference = get(bit, 1) ^ value >> first + bits - 1 - bit & 1;
        bytes[bit / 8] ^= (byte) (difference << 7 - bit % 8);
      }
    }

    void write(int at, String text) {
      extend(at + text.length());
      System.arraycopy(text.getBytes(ISO_8859_1), 0, bytes, at, text.length());
    }

    void xor(String text) {
      extend(text.length());
      for (int i = 0; i < text.length(); i++) {
        bytes[i] ^= (byte) text.charAt(i);
      }
    }
  }

  /**
   * Changes the key in rounds. A copy, a dump, a snapshot and a savepoint from the start of a round
   * must still have the earlier content at its end.
   */
  private void check(Runnable change, Function<String, String> read, Supplier<String> expected)
      throws RdbException {
    change.run();
    for (int round = 0; round < 40; round++) {
      String before = expected.get();
      expect("COPY k copy REPLACE", ":1");
      redis.run("DUMP k");
      String payload = redis.lastBulk();
      FrozenValue frozen = value().copy().freeze();
      Value.Savepoint savepoint = value().savepoint();
      for (int i = 0; i < 10; i++) {
        change.run();
      }
      expect(read.apply("k"), expected.get());
      expect(read.apply("copy"), before);
      assertThat(redis.runArguments("RESTORE", "copy", "0", payload, "REPLACE")).isEqualTo("+OK");
      expect(read.apply("copy"), before);
      CommandRunner other = runner();
      OneValueRdb.load(other.keyspace(), OneValueRdb.of(frozen));
      expect(other, read.apply("k"), before);
      other.keyspace().database(0).putValue(KEY, 0, 1, savepoint.rollBack(), Database.NO_EXPIRY);
      expect(other, read.apply("k"), before);
    }
  }

  private Value value() {
    return Types.value(redis.keyspace().database(0).peek(KEY, 0, 1));
  }

  private void expect(String command, String reply) {
    expect(redis, command, reply);
  }

  /** Compares without printing the large texts. */
  private static void expect(CommandRunner runner, String command, String reply) {
    String actual = runner.run(command);
    assertThat(actual.equals(reply.strip().replace("\r\n", " ")))
        .as("%.60s returns %.60s instead of %.60s", command, actual, reply)
        .isTrue();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String letters(int length) {
    return new String(random.ints(length, 'a', 'z').toArray(), 0, length);
  }

  private static String bulk(String text) {
    return "$" + text.length() + " " + text;
  }

  private static String array(Collection<String> texts) {
    return entries(texts.stream().map(LargeElementsTest::bulk).toList());
  }

  private static String entries(Collection<String> replies) {
    return replies.stream().collect(Collectors.joining(" ", "*" + replies.size() + " ", ""));
  }
}
