package io.vedette.protocol.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.offheap.PagedBytes;
import io.vedette.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests large requests and replies that arrive in pieces of random sizes. */
class LargeCommandsTest {
  static long[] seeds() {
    return Seeds.range(60);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCommandArrivesUnchangedOrIsDiscardedAsAWhole(long seed) throws ProtocolException {
    Random random = new Random(seed);
    List<byte[]> commands = Stream.generate(() -> command(random)).limit(8).toList();
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    commands.forEach(all::writeBytes);
    byte[] input = all.toByteArray();
    CommandBatch batch = new CommandBatch().enableLargeValues();
    Set<Integer> discarded = new HashSet<>();
    int parsed = 0;
    for (int at = 0; at < input.length; ) {
      int length = Math.min(input.length - at, 1 + random.nextInt(1 << random.nextInt(18)));
      batch.append(input, at, length);
      at += length;
      new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
      if (batch.announcedBytes() > PagedBytes.MIN_BYTES && random.nextInt(30) == 0) {
        batch.discardPartial();
        discarded.add(parsed + batch.size());
      }
      for (int i = 0; i < batch.size(); i++, parsed++) {
        assertThat(batch.isDiscarded(i)).isEqualTo(discarded.contains(parsed));
        if (!batch.isDiscarded(i)) {
          assertSame(batch, i, commands.get(parsed));
        }
      }
      if (discarded.contains(parsed)) {
        assertThat(batch.announcedBytes()).isLessThan(32);
      }
      if (batch.size() > 0) {
        CommandBatch next = new CommandBatch();
        batch.movePartialTo(next);
        batch.clear(0);
        batch = next;
      }
    }
    assertThat(parsed).isEqualTo(commands.size());
    assertThat(batch.hasPartial()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theEndOfASkippedReplyIsFound(long seed) throws ProtocolException {
    Random random = new Random(seed);
    byte[] reply = command(random);
    byte[] input = Arrays.copyOf(reply, reply.length + 10);
    ReplyScanner scanner = new ReplyScanner();
    int start = 0;
    int limit = 0;
    int end;
    while ((end = scanner.scan(input, start, limit)) < 0) {
      start += scanner.skip(limit - start);
      assertThat(limit - start).isLessThan(32);
      assertThat(limit).isLessThan(reply.length);
      limit = Math.min(input.length, limit + 1 + random.nextInt(1 << random.nextInt(16)));
    }
    assertThat(end).isEqualTo(reply.length);
  }

  private static void assertSame(CommandBatch batch, int command, byte[] sent) {
    byte[][] arguments = new byte[batch.argumentCount(command)][];
    Arrays.setAll(arguments, i -> batch.copy(command, i, Integer.MAX_VALUE));
    assertThat(Arrays.mismatch(CommandText.ofBytes(arguments), sent)).isNegative();
    if (batch.largeArgument(command) == 0) {
      assertThat(
              Arrays.mismatch(
                  batch.bytes(),
                  batch.rawStart(command),
                  batch.rawEnd(command),
                  sent,
                  0,
                  sent.length))
          .isNegative();
    } else {
      assertThat(arguments[0]).asString().isEqualTo("SET");
      assertThat(batch.largeArgument(command)).isEqualTo(2);
    }
  }

  private static byte[] command(Random random) {
    byte[][] arguments = new byte[2 + random.nextInt(4)][];
    arguments[0] = (random.nextBoolean() ? "SET" : "HSET").getBytes(StandardCharsets.US_ASCII);
    for (int i = 1; i < arguments.length; i++) {
      arguments[i] = new byte[random.nextInt(20) + random.nextInt(2) * PagedBytes.MIN_BYTES];
      random.nextBytes(arguments[i]);
    }
    return CommandText.ofBytes(arguments);
  }
}
