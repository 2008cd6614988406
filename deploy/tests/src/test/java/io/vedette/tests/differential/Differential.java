package io.vedette.tests.differential;

import io.vedette.client.Address;
import io.vedette.client.Await;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Sends the commands of one mix to both servers in pipelined batches and collects the differences.
 * After a difference, both servers continue with empty databases, so that each cause is reported
 * once.
 */
final class Differential implements Closeable {
  private static final int BATCH_COMMANDS = 100;

  /**
   * The batch size. It fits the sockets' buffers, so that a batch is sent before its replies are
   * read.
   */
  private static final int BATCH_BYTES = 32 * 1024;

  private static final int CHECKPOINT_COMMANDS = 5_000;

  /** How long to wait for both servers to delete their expired keys. */
  private static final Duration EXPIRY = Duration.ofSeconds(20);

  private static final int OTHER_PROTOCOL_ONE_IN = 10;
  private static final int MAX_DIFFERENCES = 5;

  private final RespConnection redis;
  private final RespConnection vedette;
  private final RespConnection content;
  private final CommandMix mix;
  private final long seed;
  private final Draw draw;
  private final CommandHistory history;
  private final List<String> differences = new ArrayList<>();
  private int protocol = 2;

  Differential(Address redis, Address vedette, CommandMix mix, long seed) throws IOException {
    this(redis, vedette, vedette, mix, seed, new Draw(seed));
  }

  /**
   * Creates a comparison for commands that are sent through a proxy.
   *
   * @param vedette receives the commands
   * @param content the server that holds all keys; null to compare only replies
   */
  Differential(
      Address redis, Address vedette, Address content, CommandMix mix, long seed, Draw draw)
      throws IOException {
    this.redis = new RespConnection(redis);
    this.vedette = new RespConnection(vedette);
    if (content == null) {
      this.content = null;
    } else {
      this.content = content.equals(vedette) ? this.vedette : new RespConnection(content);
    }
    this.mix = mix;
    this.seed = seed;
    this.draw = draw;
    this.history = new CommandHistory(draw.keys());
  }

  /** Runs the commands and returns a report per difference. Stops early after several. */
  List<String> run(int commands) throws IOException {
    both("FLUSHALL");
    int nextCheckpoint = CHECKPOINT_COMMANDS;
    while (history.size() < commands && differences.size() < MAX_DIFFERENCES) {
      if (draw.oneIn(OTHER_PROTOCOL_ONE_IN)) {
        protocol = 5 - protocol;
        both("HELLO", Integer.toString(protocol));
      }
      runBatch(commands - history.size());
      if (history.size() >= nextCheckpoint) {
        nextCheckpoint += CHECKPOINT_COMMANDS;
        compareContent("after " + history.size() + " commands");
        reload();
      }
    }
    compareContent("at the end");
    reload();
    return differences;
  }

  private void both(String... words) throws IOException {
    RespReply expected = redis.call(words);
    RespReply actual = vedette.call(words);
    if (expected.isError() || actual.isError()) {
      throw new IOException(Arrays.toString(words) + ": " + expected + ", vedette: " + actual);
    }
  }

  private void runBatch(int maximum) throws IOException {
    List<byte[][]> batch = new ArrayList<>();
    int bytes = 0;
    while (batch.size() < Math.min(maximum, BATCH_COMMANDS) && bytes < BATCH_BYTES) {
      byte[][] command = mix.next(draw);
      batch.add(command);
      bytes += Arrays.stream(command).mapToInt(argument -> argument.length + 10).sum();
    }
    redis.send(batch);
    vedette.send(batch);
    boolean agreed = true;
    for (byte[][] command : batch) {
      byte[] expected = redis.read();
      byte[] actual = vedette.read();
      if (agreed) {
        history.add(command);
        agreed = Arrays.equals(expected, actual) || agree(command, expected, actual);
      }
    }
    if (!agreed) {
      both("FLUSHALL");
    }
  }

  private boolean agree(byte[][] command, byte[] expected, byte[] actual) {
    // The installed Redis may be older than 7.2, which writes the shortest digits.
    RespReply fromRedis = RespReply.parse(expected).withShortestNumbers();
    RespReply fromVedette = RespReply.parse(actual).withShortestNumbers();
    if (fromRedis.equals(fromVedette)
        || mix.rule(command).agree(fromRedis, fromVedette)
        || ReplyRule.SAME_ERROR.agree(fromRedis, fromVedette)) {
      return true;
    }
    differences.add(
        String.format(
            Locale.ROOT,
            """
            %s, seed %d, command %d, RESP%d: %s
              redis:   %s
              vedette: %s
              before, on its keys:
            %s\
            """,
            mix.name(),
            seed,
            history.size() - 1,
            protocol,
            CommandHistory.shown(command),
            fromRedis,
            fromVedette,
            history.before(command)));
    return false;
  }

  /**
   * Compares the data set digests, and each key's digest if they differ. Retries, because an
   * expired key counts until its server deletes it.
   */
  private void compareContent(String when) throws IOException {
    if (content == null || Await.until(EXPIRY, this::hasEqualDigests)) {
      return;
    }
    StringBuilder report = new StringBuilder();
    report.append(
        String.format(Locale.ROOT, "%s, seed %d: content differs %s%n", mix.name(), seed, when));
    for (RespReply name : redis.call("KEYS", "*").items()) {
      byte[] key = Draw.bytes(name.text());
      byte[][] ofKey = {Draw.bytes("DEBUG"), Draw.bytes("DIGEST-VALUE"), key};
      byte[][] type = {Draw.bytes("TYPE"), key};
      if (!redis.call(ofKey).equals(content.call(ofKey))) {
        report.append(
            String.format(Locale.ROOT, "  %s %s%n", redis.call(type), CommandHistory.shown(type)));
        report.append(history.before(type));
      }
    }
    differences.add(report.toString());
    both("FLUSHALL");
  }

  private boolean hasEqualDigests() {
    String[] digest = {"DEBUG", "DIGEST"};
    try {
      return redis.call(digest).equals(content.call(digest));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Checks that the data still matches Redis after a save and reload. */
  private void reload() throws IOException {
    if (content == vedette) {
      both("DEBUG", "RELOAD");
      compareContent("after DEBUG RELOAD");
    }
    exchange(redis, vedette);
    exchange(vedette, redis);
    compareContent("after an exchange by DUMP and RESTORE");
  }

  /** Copies every key from one server to the other with DUMP and RESTORE. */
  private void exchange(RespConnection from, RespConnection to) throws IOException {
    for (byte[] key : draw.keys()) {
      RespReply dump = from.call(new byte[][] {Draw.bytes("DUMP"), key});
      RespReply expiry = from.call(new byte[][] {Draw.bytes("PEXPIRETIME"), key});
      if (dump.isNull()) {
        continue;
      }
      byte[] time = Draw.bytes(expiry.text().equals("-1") ? "0" : expiry.text());
      byte[][] restore = {
        Draw.bytes("RESTORE"),
        key,
        time,
        Draw.bytes(dump.text()),
        Draw.bytes("REPLACE"),
        Draw.bytes("ABSTTL")
      };
      RespReply answer = to.call(restore);
      if (answer.isError()) {
        differences.add(
            String.format(
                Locale.ROOT,
                "%s, seed %d: %s of %s",
                mix.name(),
                seed,
                answer,
                CommandHistory.shown(restore)));
      }
    }
  }

  @Override
  public void close() throws IOException {
    redis.close();
    vedette.close();
    if (content != null) {
      content.close();
    }
  }
}
