package io.vedette.tests.differential;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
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

  /** A script returns the same reply in RESP2 and RESP3. */
  private static final String READ_SORTED_SET =
      "return {redis.call('zrange', KEYS[1], 0, -1, 'withscores'), "
          + "math.min(0, redis.call('ttl', KEYS[1]))}";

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

  /** Returns a report per difference. */
  List<String> differences() {
    return differences;
  }

  /** Runs the commands. Stops early after several differences. */
  void run(int commands) throws IOException {
    both("FLUSHALL");
    int nextCheckpoint = CHECKPOINT_COMMANDS;
    while (history.size() < commands && differences.size() < MAX_DIFFERENCES) {
      if (draw.oneIn(OTHER_PROTOCOL_ONE_IN)) {
        protocol = 5 - protocol;
        both("HELLO", Integer.toString(protocol));
      }
      runBatch(commands - history.size(), CallStyle.PLAIN, mix);
      if (history.size() >= nextCheckpoint) {
        nextCheckpoint += CHECKPOINT_COMMANDS;
        compareContent("after " + history.size() + " commands");
        reload();
      }
    }
    compareContent("at the end");
    reload();
  }

  /** Continues a {@link #run} in every {@link CallStyle}, below and above maxmemory. */
  void runInAllStyles(List<Address> masters, int rounds, int batchCommands) throws IOException {
    if (!mix.supportsAllStyles()) {
      return;
    }
    // A cross-shard transaction is refused only if it turns out to add data.
    CommandMix whenFull =
        content == null ? new TaggedMix(mix, "", Differential::needsNoMemory) : mix;
    String limit = vedette.call("CONFIG", "GET", "maxmemory").items().getLast().text();
    for (int round = 0; round < rounds && differences.size() < MAX_DIFFERENCES; round++) {
      runBatch(batchCommands, CallStyle.IN_MULTI, mix);
      runBatch(batchCommands, CallStyle.IN_SCRIPT, mix);
      try {
        setMaxMemory(masters, "1");
        for (CallStyle style : CallStyle.values()) {
          runBatch(batchCommands, style, whenFull);
        }
      } finally {
        setMaxMemory(masters, limit);
      }
    }
    compareContent("after transactions and scripts");
  }

  private static boolean needsNoMemory(byte[][] command) {
    CommandSpec spec = CommandTable.standard().find(command[0], 0, command[0].length);
    if (spec != null && spec.isContainer() && command.length > 1) {
      spec = spec.subcommand(command[1], 0, command[1].length);
    }
    if (spec != null && spec.runsScript()) {
      return spec.has(CommandFlag.READONLY) && command[1].length > 0 && command[1][0] != '#';
    }
    return spec == null || !spec.has(CommandFlag.DENYOOM);
  }

  /**
   * Bypasses the proxy, because a database-wide value could reach a node again after the next
   * change.
   */
  private void setMaxMemory(List<Address> masters, String bytes) throws IOException {
    redis.call("CONFIG", "SET", "maxmemory", bytes);
    for (Address master : masters) {
      try (RespConnection direct = new RespConnection(master)) {
        direct.call("CONFIG", "SET", "maxmemory", bytes);
      }
    }
  }

  /** Passes Vedette's keys through another server with DUMP and RESTORE. */
  void passThrough(Address server) throws IOException {
    try (RespConnection other = new RespConnection(server)) {
      other.call("FLUSHALL");
      exchange(vedette, other);
      exchange(other, vedette);
    }
    compareContent("after DUMP and RESTORE on " + server);
  }

  private void both(String... words) throws IOException {
    RespReply expected = redis.call(words);
    RespReply actual = vedette.call(words);
    if (expected.isError() || actual.isError()) {
      throw new IOException(Arrays.toString(words) + ": " + expected + ", vedette: " + actual);
    }
  }

  private void runBatch(int maximum, CallStyle style, CommandMix source) throws IOException {
    List<byte[][]> batch = new ArrayList<>();
    int bytes = 0;
    while (batch.size() < Math.min(maximum, BATCH_COMMANDS) && bytes < BATCH_BYTES) {
      byte[][] command = source.next(draw);
      batch.add(command);
      bytes += Arrays.stream(command).mapToInt(argument -> argument.length + 10).sum();
    }
    List<byte[][]> requests =
        batch.stream().flatMap(command -> style.wrap(command).stream()).toList();
    redis.send(requests);
    vedette.send(requests);
    boolean agreed = true;
    for (byte[][] command : batch) {
      RespReply expected = KnownDeviations.adjust(style.read(redis));
      RespReply actual = style.read(vedette);
      if (agreed) {
        history.add(command);
        agreed = expected.equals(actual) || agree(command, style, expected, actual);
      }
    }
    if (!agreed) {
      both("FLUSHALL");
    }
  }

  static boolean areEquivalent(
      byte[][] command, ReplyRule rule, RespReply expected, RespReply actual) {
    // Redis does not always find the shortest digits.
    RespReply fromRedis = expected.withShortestNumbers();
    RespReply fromVedette = actual.withShortestNumbers();
    return fromRedis.equals(fromVedette)
        || rule.agree(fromRedis, fromVedette)
        || KnownDeviations.explains(command, fromRedis, fromVedette)
        || ReplyRule.SAME_ERROR.agree(fromRedis, fromVedette);
  }

  private boolean agree(byte[][] command, CallStyle style, RespReply expected, RespReply actual) {
    if (areEquivalent(command, mix.rule(command), expected, actual)) {
      return true;
    }
    differences.add(
        String.format(
            Locale.ROOT,
            """
            %s, seed %d, command %d, RESP%d, %s: %s
              redis:   %s
              vedette: %s
              before, on its keys:
            %s\
            """,
            mix.name(),
            seed,
            history.size() - 1,
            protocol,
            style,
            CommandHistory.shown(command),
            expected,
            actual,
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
      return redis.call(digest).equals(content.call(digest)) || differsOnlyInScoreDigits();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Vedette's digest formats scores as Redis 7.0 does, so sorted sets are compared by their
   * elements.
   */
  private boolean differsOnlyInScoreDigits() throws IOException {
    boolean isExplained = false;
    for (RespReply name : redis.call("KEYS", "*").items()) {
      if (!isSameOnBoth("DEBUG", "DIGEST-VALUE", name.text())) {
        if (!redis.call("TYPE", name.text()).text().equals("zset")
            || !isSameOnBoth("EVAL", READ_SORTED_SET, "1", name.text())) {
          return false;
        }
        isExplained = true;
      }
    }
    return isExplained && isSameOnBoth("DBSIZE");
  }

  private boolean isSameOnBoth(String... words) throws IOException {
    return redis
        .call(words)
        .withShortestNumbers()
        .equals(content.call(words).withShortestNumbers());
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
