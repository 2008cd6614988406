package io.vedette.protocol.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.offheap.PagedBytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests receiving large values off-heap, however the input is split into reads. */
class LongValuesTest {
  private static final List<List<byte[]>> COMMANDS =
      List.of(
          command("SET", "a", value(70_000, 1)),
          command("GET", "a"),
          command("set", "b", value(PagedBytes.MIN_BYTES, 2), "GET"),
          command("SET", "short", value(PagedBytes.MIN_BYTES - 1, 3)),
          command("HSET", "h", "f", value(66_000, 4)),
          command("PSETEX", "c", "5000", value(300_000, 5)),
          command("PING"));

  private static final byte[] STREAM = stream();

  private final RequestParser parser = new RequestParser();
  private final List<List<byte[]>> seen = new ArrayList<>();
  private int shared;

  private static byte[] value(int length, int seed) {
    byte[] bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static List<byte[]> command(Object... arguments) {
    List<byte[]> all = new ArrayList<>();
    for (Object argument : arguments) {
      all.add(
          argument instanceof byte[] bytes
              ? bytes
              : argument.toString().getBytes(StandardCharsets.US_ASCII));
    }
    return all;
  }

  private static byte[] stream() {
    var out = new ByteArrayOutputStream();
    for (List<byte[]> command : COMMANDS) {
      out.writeBytes(CommandText.ofBytes(command.toArray(byte[][]::new)));
    }
    return out.toByteArray();
  }

  /** Returns the stream offsets at and near command and value boundaries. */
  private static TreeSet<Integer> edges() {
    var edges = new TreeSet<Integer>();
    int end = 0;
    for (List<byte[]> command : COMMANDS) {
      int start = end;
      end += CommandText.ofBytes(command.toArray(byte[][]::new)).length;
      int beforeValue = end - command.getLast().length - 2;
      for (int near = -12; near <= 12; near++) {
        for (int edge : new int[] {start, beforeValue, end}) {
          if (edge + near > 0 && edge + near < STREAM.length) {
            edges.add(edge + near);
          }
        }
      }
    }
    return edges;
  }

  @Test
  void parsesInputSplitAtEveryBoundary() throws ProtocolException {
    for (int cut : edges()) {
      for (boolean inPlace : new boolean[] {true, false}) {
        read(inPlace, cut, STREAM.length);
        assertSeen("cut at " + cut);
      }
    }
  }

  @Test
  void parsesInputInRandomChunks() throws ProtocolException {
    for (int seed = 0; seed < 60; seed++) {
      var random = new Random(seed);
      var cuts = new TreeSet<>(List.of(STREAM.length));
      for (int i = random.nextInt(30); i > 0; i--) {
        cuts.add(1 + random.nextInt(STREAM.length));
      }
      read(random.nextBoolean(), cuts.stream().mapToInt(i -> i).toArray());
      assertSeen("seed " + seed);
    }
  }

  private void assertSeen(String as) {
    assertThat(seen).as(as).hasSameSizeAs(COMMANDS);
    for (int i = 0; i < seen.size(); i++) {
      byte[][] expected = COMMANDS.get(i).toArray(byte[][]::new);
      assertThat(Arrays.deepEquals(seen.get(i).toArray(byte[][]::new), expected))
          .as("%s: command %d", as, i)
          .isTrue();
    }
    assertThat(shared).as(as + ": values outside of the heap").isEqualTo(3);
  }

  /**
   * Reads the stream as a connection does.
   *
   * @param inPlace whether reads go directly into the value's memory, possibly past its end
   * @param ends the end offset of each network read
   */
  private void read(boolean inPlace, int... ends) throws ProtocolException {
    seen.clear();
    shared = 0;
    CommandBatch batch = new CommandBatch().enableLargeValues();
    int at = 0;
    for (int end : ends) {
      while (at < end) {
        at += readOnce(batch, inPlace, at, end - at);
        parser.parse(batch, RespLimits.AUTHENTICATED);
      }
      take(batch);
      CommandBatch next = new CommandBatch().enableLargeValues();
      batch.movePartialTo(next);
      batch.clear(0);
      batch = next;
    }
    assertThat(batch.hasPartial()).isFalse();
  }

  private int readOnce(CommandBatch batch, boolean inPlace, int at, int maximum) {
    PagedBytes value = batch.incomplete();
    if (value == null) {
      int n = Math.min(maximum, 5_000);
      batch.append(STREAM, at, n);
      return n;
    }
    if (inPlace) {
      ByteBuffer room = value.writeBuffer();
      int n = Math.min(maximum, room.capacity());
      room.put(0, STREAM, at, n);
      value.filled(n);
      batch.onLargeValueBytes();
      return n;
    }
    int n = Math.min(maximum, value.missing());
    value.fill(ByteBuffer.wrap(STREAM, at, n));
    batch.onLargeValueBytes();
    return n;
  }

  private void take(CommandBatch batch) {
    for (int i = 0; i < batch.size(); i++) {
      List<byte[]> arguments = new ArrayList<>();
      for (int j = 0; j < batch.argumentCount(i); j++) {
        arguments.add(batch.copy(i, j, Integer.MAX_VALUE));
        shared += batch.pages(i, j) == null ? 0 : 1;
      }
      seen.add(arguments);
    }
  }

  @Test
  void allocatesMemoryForALargeValueOnlyAsItArrives() throws ProtocolException {
    CommandBatch batch = new CommandBatch().enableLargeValues();
    byte[] head =
        "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$100000000\r\nabc".getBytes(StandardCharsets.US_ASCII);
    batch.append(head, 0, head.length);
    parser.parse(batch, RespLimits.AUTHENTICATED);
    assertThat(batch.incomplete().missing()).isEqualTo(100_000_000 - 3);
    assertThat(batch.receivedBytes()).isLessThan(300_000);
    batch.clear(0);
    assertThat(batch.receivedBytes()).isZero();
  }
}
