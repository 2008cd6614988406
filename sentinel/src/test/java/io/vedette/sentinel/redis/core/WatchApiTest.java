package io.vedette.sentinel.redis.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.logging.LogLevel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks that SENTINEL replies match those of Redis Sentinel. */
class WatchApiTest {
  private static final String ID = "a".repeat(40);

  private final RedisSentinelCore watch =
      new RedisSentinelCore(
          new LocalSentinel(ID, 26379, "", LogLevel.NOTICE, "/there"::equals), new Random(1), 0);

  private String ask(String command) {
    ReplyBuffer out = new ReplyBuffer();
    List<String> words = new ArrayList<>(List.of("SENTINEL"));
    words.addAll(List.of(command.split(" ")));
    watch.answer(words, 0, out);
    return new String(out.toByteArray(), StandardCharsets.ISO_8859_1).replace("\r\n", " ").strip();
  }

  @Test
  void masterCanBeMonitoredChangedAndRemoved() {
    assertThat(ask("monitor m 127.0.0.1 6379 x")).isEqualTo("-ERR Invalid quorum");
    assertThat(ask("monitor m 127.0.0.1 6379 0")).isEqualTo("-ERR Quorum must be 1 or greater.");
    assertThat(ask("monitor m redis.example 6379 1"))
        .startsWith("-ERR Invalid IP address or hostname specified");
    assertThat(ask("monitor m 127.0.0.1 6379 1")).isEqualTo("+OK");
    assertThat(ask("monitor m 127.0.0.1 6380 1")).isEqualTo("-ERR Duplicate master name.");
    assertThat(ask("set m quorum 2 parallel-syncs 3")).isEqualTo("+OK");
    assertThat(ask("set m quorum 0"))
        .isEqualTo("-ERR Invalid argument '0' for SENTINEL SET 'quorum'");
    assertThat(ask("set m x y"))
        .isEqualTo("-ERR Unknown option or number of arguments for SENTINEL SET 'x'");
    assertThat(ask("set m notification-script /x")).startsWith("-ERR Reconfiguration of scripts");
    assertThat(ask("get-master-addr-by-name m")).isEqualTo("*2 $9 127.0.0.1 $4 6379");
    assertThat(ask("ckquorum m"))
        .isEqualTo(
            "-NOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the specified"
                + " quorum for this master");
    assertThat(ask("failover m")).isEqualTo("-NOGOODSLAVE No suitable replica to promote");
    assertThat(watch.lines())
        .extracting(line -> String.join(" ", line.words()))
        .contains("monitor m 127.0.0.1 6379 2", "parallel-syncs m 3");
    assertThat(ask("remove m")).isEqualTo("+OK");
    assertThat(ask("get-master-addr-by-name m")).isEqualTo("*-1");
    assertThat(ask("master m")).isEqualTo("-ERR No such master with that name");
  }

  @Test
  void oneVoteIsGivenInAnEpoch() {
    ask("monitor m 127.0.0.1 6379 1");
    String asked = "is-master-down-by-addr 127.0.0.1 6379 ";
    assertThat(ask(asked + "7 *")).isEqualTo("*3 :0 $1 * :0");
    assertThat(ask(asked + "7 bbb")).isEqualTo("*3 :0 $3 bbb :7");
    assertThat(ask(asked + "7 ccc")).isEqualTo("*3 :0 $3 bbb :7");
    assertThat(ask(asked + "6 ccc")).isEqualTo("*3 :0 $3 bbb :7");
    assertThat(ask(asked + "8 ccc")).isEqualTo("*3 :0 $3 ccc :8");
    assertThat(watch.drainEffects()).hasAtLeastOneElementOfType(RedisSentinelEffect.Save.class);
  }

  @Test
  void linesThatAreNotKnownAreRefused() {
    List<String> refused = new ArrayList<>();
    watch.load(
        List.of(
            List.of("quorum-of", "m", "1"),
            List.of("down-after-milliseconds", "other", "1"),
            List.of("known-replica", "m", "replica.test", "1"),
            List.of("monitor", "m", "127.0.0.1", "6379", "2")),
        (line, reason) -> refused.add(line + " " + reason));
    assertThat(refused).hasSize(3);
    assertThat(refused.get(0)).startsWith("0 unsupported sentinel option");
    assertThat(refused.get(1)).startsWith("1 No such master");
    assertThat(refused.get(2)).startsWith("2 host names require");
  }

  private List<String> sentUntil(long endMs) {
    for (long nowMs = 1; nowMs <= endMs; nowMs++) {
      watch.tick(nowMs);
    }
    return watch.drainEffects().stream()
        .map(order -> order instanceof RedisSentinelEffect.Send send ? send.words().getFirst() : "")
        .toList();
  }

  @Test
  void periodsSetWithSentinelDebugTakeEffect() {
    assertThat(ask("debug info-period 7 ping-period 0")).startsWith("-ERR Invalid argument '0'");
    assertThat(ask("debug")).startsWith("*26 $11 INFO-PERIOD $4 2000");
    assertThat(ask("debug info-period 100 default-down-after 7777")).isEqualTo("+OK");
    ask("monitor m 127.0.0.1 6379 1");
    assertThat(ask("master m")).contains("7777");
    watch.onConnected(1, "127.0.0.1", 0);
    assertThat(sentUntil(450)).filteredOn("INFO"::equals).hasSize(5);
  }

  @Test
  void settingsChangeTogetherOrNotAtAll() {
    assertThat(ask("config set announce-port 7 loglevel loud")).startsWith("-ERR Invalid value");
    assertThat(ask("config set announce-port 7 announce-port 8")).startsWith("-ERR Duplicate");
    assertThat(ask("config set announce-port 7 loglevel")).startsWith("-ERR Missing");
    assertThat(ask("config set loglevel WARNING sentinel-pass no")).isEqualTo("+OK");
    assertThat(ask("config get log* *port")).endsWith("$7 warning $13 announce-port $1 0");
    assertThat(watch.drainEffects())
        .containsExactly(
            new RedisSentinelEffect.Log(LogLevel.WARNING), new RedisSentinelEffect.Save());
    assertThat(watch.lines()).contains(new StateLine(List.of("sentinel-pass", "no"), false));
  }

  @Test
  void aNameKeepsItsAddressWhileNoNameServerAnswers() {
    ask("config set resolve-hostnames yes");
    assertThat(ask("monitor m redis.test 6379 1")).startsWith("-ERR Invalid IP address");
    watch.onResolved("redis.test", "127.0.0.9", 0);
    assertThat(ask("monitor m redis.test 6379 1")).isEqualTo("+OK");
    watch.onResolved("redis.test", null, 0);
    assertThat(ask("get-master-addr-by-name m")).contains("127.0.0.9");
  }

  @Test
  void reconnectsAfterAnAuthenticationError() {
    ask("monitor m 127.0.0.1 6379 1");
    watch.onConnected(1, "127.0.0.1", 0);
    Reply refusal = new Reply.Failure("NOAUTH Authentication required.");
    watch.onReply(1, refusal, 0); // INFO
    watch.onReply(1, refusal, 0); // PING
    assertThat(ask("master m")).contains("master,disconnected");
    watch.tick(1_000);
    assertThat(watch.drainEffects()).contains(new RedisSentinelEffect.Renew(1));
  }

  @Test
  void acceptsLinesInAnyOrderAndValkeyNames() {
    watch.load(
        List.of(
            List.of("primary-reboot-down-after-period", "m", "5"),
            List.of("monitor", "m", "redis.test", "6379", "2"),
            List.of("deny-scripts-reconfig", "no"),
            List.of("resolve-hostnames", "yes")),
        (line, reason) -> {
          throw new AssertionError(reason);
        });
    assertThat(watch.drainEffects()).contains(new RedisSentinelEffect.LookUp("redis.test"));
    assertThat(ask("set m notification-script /absent")).contains("non existing");
    assertThat(ask("set m notification-script /there")).isEqualTo("+OK");
  }
}
