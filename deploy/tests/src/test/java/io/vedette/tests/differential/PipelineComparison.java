package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.vedette.client.Address;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One client that sends the same random pipelines to a proxy and to Redis, and compares the
 * replies, messages and data. It has its own database and channel, so several can run concurrently.
 */
final class PipelineComparison implements Closeable {
  private static final List<Integer> PIPELINE_LENGTHS = List.of(1, 3, 10, 30);

  /**
   * A mix then starts again, so that its commands depend on the seed, not on the machine's speed.
   */
  private static final int MIX_CYCLE_COMMANDS = 1_000;

  /** Redis 8.8 can truncate such an index to 32 bits, and then overwrites an element. */
  private static final Pattern LSET_OVERFLOW =
      Pattern.compile("^LSET \\S+ -?\\d{10}", Pattern.CASE_INSENSITIVE);

  /** One hash tag on each of three shards. */
  private static final List<String> TAGS = List.of("{b}", "{c}", "{a}");

  /**
   * Matches commands whose result depends on time, because a pipeline reaches the two servers
   * seconds apart in a failover. A blocking pop on several keys can skip a shard without a master.
   */
  private static final Pattern TIMED =
      Pattern.compile(
          "^(P?TTL|P?EXPIRE|P?SETEX|B[LRZ]M?POP)| [EP]X(AT)? ", Pattern.CASE_INSENSITIVE);

  // In these templates, each @ is a random hash tag, # is a serial number, and % is the channel.
  // Their counters and lists show a command that is lost, repeated or reordered.
  private static final List<String> WRITES =
      List.of(
          "INCR @n|MGET @n @n",
          "RPUSH {c}jobs #|BLPOP {c}jobs 0",
          "RPUSH @list #|LMOVE @list @list LEFT RIGHT|LPOP @list",
          "MULTI|INCR @n|GET @n|INCR @n|EXEC",
          "EVAL return~redis.call('incr',KEYS[1]) 1 @n",
          "EVAL return~redis.call('incr',KEYS[1])+redis.call('incr',ARGV[1]) 1 @n @n");
  private static final List<String> MESSAGES =
      List.of(
          "PUBLISH % #",
          "MULTI|INCR @n|PUBLISH % #|EXEC",
          "EVAL redis.call('publish',ARGV[1],redis.call('incr',KEYS[1])) 1 @n %");

  /** The count of PUBLISH omits a subscriber that gets the message by replay after a handover. */
  private static final ReplyRule ANY_SUBSCRIBER_COUNT =
      (redis, vedette) ->
          ReplyRule.SAME_KIND.agree(redis, vedette)
              && (!redis.isAggregate()
                  || redis.items().getFirst().equals(vedette.items().getFirst()));

  private record Step(byte[][] command, CallStyle style, ReplyRule rule) {}

  private final RespConnection redis;
  private final RespConnection proxy;
  private final RespConnection redisSubscriber;
  private final Address proxyAddress;
  private final String channel;
  private final CommandMix mix;
  private final Draw draw;
  private RespConnection proxySubscriber;
  private final long mixSeed;
  private Draw mixDraw;
  private long mixCommands;
  private long serialNumber;
  private int unreadMessages;

  PipelineComparison(Address redis, Address proxy, int database, CommandMix mix, long seed)
      throws IOException {
    this.redis = new RespConnection(redis);
    this.proxy = new RespConnection(proxy);
    this.redisSubscriber = new RespConnection(redis);
    this.proxyAddress = proxy;
    this.channel = "news:" + database;
    this.mix = new TaggedMix(mix, "", PipelineComparison::isComparable);
    this.draw = new Draw(seed + database);
    this.mixSeed = draw.random().nextLong();
    String protocol = draw.pick(List.of("2", "3"));
    for (RespConnection server : List.of(this.redis, this.proxy)) {
      server.call("HELLO", protocol);
      server.call("SELECT", Integer.toString(database));
    }
    redisSubscriber.call("SUBSCRIBE", channel);
    subscribeAtProxy();
  }

  /** Replaces the subscriber, which the proxy disconnects if its shard fails over. */
  void resubscribe() throws IOException {
    proxySubscriber.close();
    subscribeAtProxy();
  }

  private void subscribeAtProxy() throws IOException {
    proxySubscriber = new RespConnection(proxyAddress);
    proxySubscriber.call("SUBSCRIBE", channel);
  }

  private static boolean isComparable(byte[][] command) {
    String text = CommandHistory.shown(command);
    return ProxyDifferentialIT.worksAcrossShards(command)
        && !TIMED.matcher(text).find()
        && !LSET_OVERFLOW.matcher(text).find();
  }

  /** Compares the replies to one random pipeline, and returns its number of commands. */
  int comparePipeline(boolean mayPublish) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (int i = draw.pick(PIPELINE_LENGTHS); i > 0; i--) {
      if (draw.oneIn(2)) {
        steps.add(nextOfMix());
      } else if (mayPublish && draw.oneIn(3)) {
        steps.addAll(expand(draw.pick(MESSAGES), ANY_SUBSCRIBER_COUNT));
        unreadMessages++;
      } else {
        steps.addAll(expand(draw.pick(WRITES), ReplyRule.EXACT));
      }
    }
    compare(steps);
    return steps.size();
  }

  private Step nextOfMix() {
    if (mixCommands++ % MIX_CYCLE_COMMANDS == 0) {
      mixDraw = new Draw(mixSeed);
      byte[][] delete =
          Stream.concat(Stream.of(Draw.bytes("DEL")), mixDraw.keys().stream())
              .toArray(byte[][]::new);
      return new Step(delete, CallStyle.PLAIN, ReplyRule.EXACT);
    }
    byte[][] command = mix.next(mixDraw);
    CallStyle style =
        mixDraw.oneIn(2) ? CallStyle.PLAIN : mixDraw.pick(List.of(CallStyle.values()));
    return new Step(command, style, mix.rule(command));
  }

  private List<Step> expand(String template, ReplyRule rule) {
    String text = template.replace("#", Long.toString(++serialNumber)).replace("%", channel);
    while (text.contains("@")) {
      text = text.replaceFirst("@", draw.pick(TAGS));
    }
    return Stream.of(text.split("\\|"))
        .map(line -> new Step(SimByteConnection.command(line), CallStyle.PLAIN, rule))
        .toList();
  }

  private void compare(List<Step> steps) throws IOException {
    List<byte[][]> requests =
        steps.stream().flatMap(step -> step.style.wrap(step.command).stream()).toList();
    redis.send(requests);
    proxy.send(requests);
    StringBuilder shown = new StringBuilder();
    for (Step step : steps) {
      RespReply expected = KnownDeviations.adjust(step.style.read(redis));
      RespReply actual = step.style.read(proxy);
      shown.append('\n').append(step.style).append(' ').append(CommandHistory.shown(step.command));
      if (!Differential.areEquivalent(step.command, step.rule, expected, actual)) {
        fail("Redis returns %s and the proxy %s for the last of:%s", expected, actual, shown);
      }
    }
  }

  void compareMessages() throws IOException {
    for (; unreadMessages > 0; unreadMessages--) {
      assertThat(RespReply.parse(proxySubscriber.read()))
          .isEqualTo(RespReply.parse(redisSubscriber.read()));
    }
    assertThat(proxySubscriber.call("PING"))
        .as("no further message")
        .isEqualTo(redisSubscriber.call("PING"));
  }

  void compareData() throws IOException {
    compare(expand("KEYS *", ReplyRule.ANY_ORDER));
    for (RespReply key : redis.call("KEYS", "*").items()) {
      List<Step> read =
          switch (redis.call("TYPE", key.text()).text()) {
            case "list" -> expand("LRANGE key 0 -1", ReplyRule.EXACT);
            case "set" -> expand("SMEMBERS key", ReplyRule.ANY_ORDER);
            case "hash" -> expand("HGETALL key", ReplyRule.PAIRS_IN_ANY_ORDER);
            case "zset" -> expand("ZRANGE key 0 -1 WITHSCORES", ReplyRule.EXACT);
            default -> expand("GET key", ReplyRule.EXACT);
          };
      read.getFirst().command[1] = Draw.bytes(key.text());
      compare(read);
    }
  }

  @Override
  public void close() throws IOException {
    for (RespConnection connection : List.of(redis, proxy, redisSubscriber, proxySubscriber)) {
      connection.close();
    }
  }
}
