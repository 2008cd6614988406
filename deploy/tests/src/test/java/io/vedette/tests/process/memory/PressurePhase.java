package io.vedette.tests.process.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Generates the writes of one phase of {@link MemoryPressureIT}: some types in a range of sizes.
 */
record PressurePhase(String name, int minBytes, int maxBytes, List<Type> types) {
  /** The approximate size of a batch, unless one element is larger. */
  private static final int BATCH_BYTES = 128 * 1024;

  /** The approximate memory that an element needs in addition to its content. */
  private static final int OVERHEAD_BYTES = 40;

  private static final int SMALL_BYTES = 1024;
  private static final int MAX_ELEMENTS_PER_KEY = 600;
  private static final int MAX_TEXT_BYTES = 4 << 20;

  /** The source of all values. It is random, so that snapshots cannot compress the values. */
  private static final String TEXT = randomText();

  enum Type {
    STRING,
    BITMAP,
    HASH,
    EXPIRING_HASH,
    LIST,
    SET,
    SORTED_SET,
    STREAM,
    HYPERLOGLOG,
    GEO
  }

  /** Keys that are written together. They share a hash tag, so one command can name them all. */
  record Keys(String tag, int count, long bytes) {
    String key(int index) {
      return "{" + tag + "}:" + index;
    }

    /** Returns a command with all keys as its arguments. */
    List<String> command(String name) {
      List<String> command = new ArrayList<>(List.of(name));
      IntStream.range(0, count).mapToObj(this::key).forEach(command::add);
      return command;
    }
  }

  /** The commands that create some keys. */
  record Batch(Keys keys, List<List<String>> commands) {}

  PressurePhase(String name, int minBytes, int maxBytes, Type... types) {
    this(name, minBytes, maxBytes, List.of(types));
  }

  private static String randomText() {
    StringBuilder text = new StringBuilder(MAX_TEXT_BYTES);
    new Random(1).ints(MAX_TEXT_BYTES, '0', 'z').forEach(text::appendCodePoint);
    return text.toString();
  }

  /** Returns a random value of this length. */
  static String value(Random random, int bytes) {
    int start = random.nextInt(TEXT.length() - bytes);
    return TEXT.substring(start, start + bytes);
  }

  /** Returns a size for which every order of magnitude in the range is equally likely. */
  static int size(Random random, int min, int max) {
    return (int) (min * Math.pow((double) max / min, random.nextDouble()));
  }

  boolean hasSmallValues() {
    return minBytes < SMALL_BYTES;
  }

  Batch batch(String tag, Random random) {
    Type type = types.get(random.nextInt(types.size()));
    int bytes = size(random, minBytes, maxBytes);
    int elements = Math.max(1, BATCH_BYTES / (bytes + OVERHEAD_BYTES));
    int perKey =
        type == Type.STRING || type == Type.BITMAP
            ? 1
            : size(random, 1, Math.min(elements, MAX_ELEMENTS_PER_KEY) + 1);
    int count = elements / perKey;
    Keys keys = new Keys(tag, count, (long) count * perKey * (bytes + OVERHEAD_BYTES));
    List<List<String>> commands = new ArrayList<>();
    if (type == Type.STRING && random.nextInt(4) > 0) {
      List<String> command = new ArrayList<>(List.of("MSET"));
      for (int i = 0; i < count; i++) {
        command.addAll(List.of(keys.key(i), value(random, bytes)));
      }
      commands.add(command);
    } else {
      for (int i = 0; i < count; i++) {
        commands.addAll(create(type, keys.key(i), perKey, bytes, random));
      }
    }
    return new Batch(keys, commands);
  }

  private static List<List<String>> create(
      Type type, String key, int elements, int bytes, Random random) {
    String ttl = Integer.toString(size(random, 1, 1_000));
    if (type == Type.STREAM) {
      return IntStream.range(0, elements)
          .mapToObj(_ -> List.of("XADD", key, "*", "field", value(random, bytes)))
          .toList();
    }
    List<String> command =
        new ArrayList<>(
            switch (type) {
              case STRING -> List.of("SETEX", key, ttl);
              case BITMAP -> List.of("SETBIT", key, Long.toString(8L * bytes - 1));
              case HASH -> List.of("HSET", key);
              case EXPIRING_HASH ->
                  List.of("HSETEX", key, "EX", ttl, "FIELDS", Integer.toString(elements));
              case LIST -> List.of("RPUSH", key);
              case SET -> List.of("SADD", key);
              case SORTED_SET -> List.of("ZADD", key);
              case HYPERLOGLOG -> List.of("PFADD", key);
              case GEO -> List.of("GEOADD", key);
              case STREAM ->
                  throw new IllegalStateException("a stream needs one command per entry");
            });
    for (int i = 0; i < elements; i++) {
      command.addAll(
          switch (type) {
            case BITMAP -> List.of("1");
            case HASH, EXPIRING_HASH, SORTED_SET ->
                List.of(Integer.toString(i), value(random, bytes));
            case GEO -> List.of(Integer.toString(i % 180), "45", value(random, bytes));
            default -> List.of(value(random, bytes));
          });
    }
    return List.of(command);
  }
}
