package io.vedette.store.keyspace.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.CommandRunner;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.type.OneValueRdb;
import io.vedette.store.type.Types;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the size of large elements with their accounted size and with their arrays. */
class LargeElementMemoryTest {
  private static final int[] SIZES = {100_000, 300_000, 1_100_000, 2_200_000, 10_000_000};

  /** The layout that wastes the most, because it has no medium pages. */
  private static final HeapLayout SMALL_HEAP = HeapLayout.ofZgc(100 << 20);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RPUSH k $",
        "RPUSH k a $ b",
        "RPUSH k a; LSET k 0 $",
        "RPUSH k a b; LINSERT k AFTER a $",
        "XADD k * f $",
        "XADD k * $ v",
        "XADD k 1-1 f $; XADD k 2-1 f v; XTRIM k MINID 1-0",
        "HSET k f $",
        "HSET k f $; HSET k f $; HEXPIRE k 100 FIELDS 1 f",
        "SADD k $",
        "SADD a $; SADD b 1; SUNIONSTORE k a b",
        "SET k $; SETBIT k 0 1",
        "SET a $; BITOP NOT k a",
        "SET k a; APPEND k $; APPEND k b",
        "SETRANGE k 0 $"
      })
  void aLargeElementCostsItsSize(String commands) throws Exception {
    for (int size : SIZES) {
      CommandRunner redis = new CommandRunner(Types::register);
      for (String command : commands.split("; ")) {
        assertThat(redis.run(command.replace("$", "x".repeat(size)))).doesNotStartWith("-");
      }
      Value value = valueOfK(redis);
      assertCosts(value, size);
      if (!(value instanceof StringValue)) {
        assertCosts(reloaded(value), size);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 200, 400, 800, 3_000})
  void aListHasLittleSpareCapacity(int elements) {
    CommandRunner redis = new CommandRunner(Types::register);
    for (int i = 0; i < elements; i++) {
      redis.run("RPUSH k " + "x".repeat(20));
    }
    long encodedBytes = 22L * elements;
    assertThat(valueOfK(redis).memoryBytes()).isLessThan(encodedBytes * 11 / 10 + 250);
  }

  @ParameterizedTest
  @ValueSource(ints = {45, 200, 1_000})
  void aNewBitmapCostsNoMoreThanAStringOfItsLength(int length) {
    CommandRunner bitmap = new CommandRunner(Types::register);
    CommandRunner string = new CommandRunner(Types::register);
    bitmap.run("SETBIT k " + (8 * length - 1) + " 1");
    string.run("SET k " + "x".repeat(length));
    assertThat(bitmap.keyspace().memoryBytes()).isEqualTo(string.keyspace().memoryBytes());
    assertThat(bitmap.run("BITPOS k 1")).isEqualTo(":" + (8 * length - 1));
  }

  private static Value valueOfK(CommandRunner redis) {
    return Types.value(redis.keyspace().database(0).peek(new byte[] {'k'}, 0, 1));
  }

  private static Value reloaded(Value value) throws Exception {
    byte[] rdb = OneValueRdb.of(value.freeze());
    return Types.value(OneValueRdb.load(new CommandRunner(Types::register).keyspace(), rdb));
  }

  private static void assertCosts(Value value, long size) throws Exception {
    long most = size + size / 100 + SplitBytes.PIECE_BYTES;
    assertThat(value.memoryBytes()).as("accounted bytes").isBetween(size, most);
    assertThat(occupiedBytes(value, Collections.newSetFromMap(new IdentityHashMap<>())))
        .as("bytes in arrays")
        .isBetween(size, most);
  }

  /** Adds up the heap that the byte arrays reachable from an object occupy in a small heap. */
  private static long occupiedBytes(Object object, Set<Object> seen) throws IllegalAccessException {
    if (!seen.add(object)) {
      return 0;
    }
    long bytes = 0;
    switch (object) {
      case null -> {}
      case byte[] array -> bytes = SMALL_HEAP.occupiedBytes(array.length);
      case Object[] array -> {
        for (Object element : array) {
          bytes += occupiedBytes(element, seen);
        }
      }
      case Map<?, ?> map -> bytes = occupiedBytes(map.values().toArray(), seen);
      default -> {
        Class<?> type = object.getClass();
        for (; type.getName().startsWith("io.vedette"); type = type.getSuperclass()) {
          for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
              field.setAccessible(true);
              bytes += occupiedBytes(field.get(object), seen);
            }
          }
        }
      }
    }
    return bytes;
  }
}
