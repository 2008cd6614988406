package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimVerification;
import io.vedette.tests.simulation.world.Scheduler;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that a simulated cluster behaves like one server during {@link PlannedOperations}. */
@ExtendWith(QuietServerLogs.class)
@Timeout(value = 2, unit = TimeUnit.HOURS)
class OneServerSimIT {
  private static final int DEFAULT_SEEDS = 25;
  private static final int RANDOM_COMMANDS = 12;
  private static final int MAX_WATCH_ATTEMPTS = 4;
  private static final int BATCHES_PER_WATCH = 4;
  private static final int CACHED_HASHES = 400;

  /** The product's default. Consecutive replica stalls can outlast that of other simulations. */
  private static final long PARK_TIMEOUT_MS = ProxyDirectives.PARK_TIMEOUT.defaultValue();

  /**
   * Matches the random commands that are skipped because their result depends on timing: those on
   * all keys, and those with a short TTL.
   */
  private static final Pattern RACES =
      Pattern.compile(
          "^(DBSIZE|KEYS|RANDOMKEY|FLUSHALL|FLUSHDB|SWAPDB)\\b"
              + "|(^(P?EXPIRE|P?SETEX|RESTORE) .*| [EP]X) [1-9]\\d{0,4}( |$)",
          Pattern.CASE_INSENSITIVE);

  /** Commands whose effects depend on time, on all keys, or on keys that they do not write. */
  private static final List<String> SCENARIOS =
      List.of(
          "PUBLISH news # | SPUBLISH orders # | SET session:# 1 PX 300 | SET cached:@ #",
          "EVAL redis.call('spublish','orders',ARGV[1]) 1 k@ # | RPUSH queue:a # | RPUSH queue:b #",
          "RPUSH {@}ids # | SET {@}name:# user-# | SORT {@}ids BY nosort GET {@}name:* STORE {@}names",
          "RPUSH jobs:@ # | LMOVE jobs:@ running LEFT RIGHT | RPUSH queue:c #",
          "MULTI | INCR total | HINCRBY account:@ balance 1 | EXEC",
          "SETRANGE large:@ 200000 # | RENAME large:@ renamed:@ | STRLEN renamed:@ | DEL renamed:@",
          "SELECT 5 | MSET a:@ # b:@ # c:@ # | KEYS * | SELECT 6 | KEYS *",
          "SELECT 5 | FLUSHDB | SET after:@ #",
          "SWAPDB 5 6",
          "SELECT 5 | SET counted:# # | MULTI | DBSIZE | EXEC",
          "XADD feed:a #-1 job # | XADD feed:b #-1 job #",
          "FUNCTION LOAD REPLACE %lua~name=lib\nredis.register_function('f',function()return~#~end)",
          "FCALL f 1 k# | FCALL f 1 j#");

  @Test
  void repliesMessagesAndDataMatchAStandaloneServer() {
    runSeeds((scheduler, log) -> new Comparison(scheduler, log).run());
  }

  @Test
  void evictionNeverLeavesAPartialValue() {
    runSeeds(OneServerSimIT::runCache);
  }

  private static void runSeeds(BiConsumer<Scheduler, List<String>> simulation) {
    SimSeeds.run("OneServerSimIT", DEFAULT_SEEDS, simulation);
  }

  private static SimApplication newCluster(Scheduler scheduler, String directives) {
    String policy =
        scheduler.pick(SimSeeds.choices("sim.policies", List.of("no", "in-sync", "majority")));
    return new SimApplication(
        scheduler,
        scheduler.random().nextInt(1, 4),
        directives + " confirm-writes " + policy,
        proxy -> proxy.setParkTimeoutMs(PARK_TIMEOUT_MS));
  }

  /** Writes more hashes than fit, and updates one field of those that still exist. */
  private static void runCache(Scheduler scheduler, List<String> log) {
    SimApplication cache =
        newCluster(scheduler, "maxmemory 3mb maxmemory-policy allkeys-lru repl-backlog-size 64kb");
    cache.connectWriterToProxy();
    String update =
        "EVAL return~redis.call('exists',KEYS[1])==1~and~redis.call('hincrby',KEYS[1],'hits',1) 1 ";
    String body = "x".repeat(20_000);
    IntConsumer write =
        page -> {
          String key = "page:" + page;
          Stream.of(
                  "MULTI",
                  "HSET " + key + " hits 0 body " + body,
                  "EXPIRE " + key + " 9999",
                  "EXEC")
              .forEach(cache.writer::send);
          cache.writer.send(update + "page:" + scheduler.random().nextInt(CACHED_HASHES));
          assertThat(cache.writer.await(5)).noneMatch(RespReply::isError);
        };
    IntStream.range(0, CACHED_HASHES).forEach(write);
    new PlannedOperations(cache, log)
        .runWith(() -> write.accept(scheduler.random().nextInt(CACHED_HASHES)));
    assertThat(new SimVerification(cache.cluster, cache.clients).findFault()).isEmpty();
    List<RespReply> keys = cache.writer.call("KEYS *").items();
    assertThat(keys).as("keys left by eviction").hasSizeBetween(1, CACHED_HASHES - 1);
    for (RespReply key : keys) {
      Stream.of("MULTI", "HLEN " + key.text(), "PERSIST " + key.text(), "EXEC")
          .forEach(cache.writer::send);
      assertThat(cache.writer.await(4).getLast())
          .as(key.text())
          .asString()
          .isIn("*[:2, :1]", "*[:0, :0]");
    }
  }

  /** Sends the same commands through a proxy and to one undisturbed master. */
  private static final class Comparison {
    private final Scheduler scheduler;
    private final List<String> log;
    private final SimApplication expected;
    private final SimApplication actual;
    private final Map<CommandMix, Draw> mixes = new LinkedHashMap<>();
    private final CommandHistory history;
    private int batches;

    Comparison(Scheduler scheduler, List<String> log) {
      this.scheduler = scheduler;
      this.log = log;
      expected = new SimApplication(scheduler, 1, "appendonly no");
      expected.connectToMaster();
      actual = newCluster(scheduler, "appendonly yes");
      actual.connectToProxies();
      List<CommandMix> chosen = new ArrayList<>(scheduler.pick(DifferentialIT.mixes(), 2));
      chosen.add(new CommandTableMix());
      List<byte[]> keys = new ArrayList<>(CommandTableMix.keys());
      for (CommandMix mix : chosen) {
        Draw draw = new Draw(scheduler.random().nextLong(), mix.name() + ":");
        mixes.put(new TaggedMix(mix, "", Comparison::isComparable), draw);
        keys.addAll(draw.keys());
      }
      history = new CommandHistory(keys);
    }

    private static boolean isComparable(byte[][] command) {
      return ProxyDifferentialIT.worksAcrossShards(command)
          && !RACES.matcher(CommandHistory.shown(command)).find();
    }

    void run() {
      new PlannedOperations(actual, log)
          .runWith(() -> {
            compareBatch();
            compareWatch();
          });
      scheduler.runFor(2_000);
      actual.checkClients();
      assertEqual("messages", expected.received(), actual.received());
      assertEqual("data", expected.data(), actual.data());
      assertThat(new SimVerification(actual.cluster, actual.clients).findFault()).isEmpty();
    }

    private static void assertEqual(
        String what, Map<String, List<String>> wanted, Map<String, List<String>> got) {
      Stream.concat(wanted.keySet().stream(), got.keySet().stream())
          .forEach(
              key -> assertThat(got.get(key)).as("%s of %s", what, key).isEqualTo(wanted.get(key)));
    }

    private void compareBatch() {
      CommandMix mix = scheduler.pick(List.copyOf(mixes.keySet()));
      List<byte[][]> batch = new ArrayList<>();
      for (int i = 0; i < RANDOM_COMMANDS; i++) {
        batch.add(mix.next(mixes.get(mix)));
      }
      batches++;
      for (String scenario : scheduler.pick(SCENARIOS, 3)) {
        String lines =
            scenario
                .replace("#", Integer.toString(batches))
                .replace("@", Integer.toString(batches % 7))
                .replace("%", "#!");
        Stream.of(("SELECT 0 | " + lines + " | SELECT 0").split(" \\| "))
            .map(SimByteConnection::command)
            .forEach(batch::add);
      }
      actual.fillCache();
      expected.writer.send(batch);
      actual.writer.send(batch);
      List<RespReply> wanted = expected.writer.await(batch.size());
      List<RespReply> got = actual.writer.await(batch.size());
      for (int i = 0; i < batch.size(); i++) {
        byte[][] command = batch.get(i);
        history.add(command);
        ReplyRule rule = i < RANDOM_COMMANDS ? mix.rule(command) : scenarioRule(command);
        if (!wanted.get(i).equals(got.get(i)) && !rule.agree(wanted.get(i), got.get(i))) {
          assertThat(got.get(i))
              .as("%s, after:%n%s", CommandHistory.shown(command), history.before(command))
              .isEqualTo(wanted.get(i));
        }
      }
    }

    /** A handover or reshard may abort a transaction, but must never hide a conflict. */
    private void compareWatch() {
      if (batches % BATCHES_PER_WATCH != 0) {
        return;
      }
      String first = "watched:" + batches % 7;
      String second = "watched:" + batches % 5;
      String between = scheduler.pick(List.of("GET ", "INCR ", "DEL ")) + second;
      List<String> lines =
          List.of(
              "WATCH " + first + " " + second,
              between,
              "MULTI",
              "INCR " + first,
              "INCR total",
              "EXEC");
      RespReply wanted = lastReply(expected, lines);
      RespReply got = lastReply(actual, lines);
      for (int i = 1; i < MAX_WATCH_ATTEMPTS && got.isNull() && !wanted.isNull(); i++) {
        got = lastReply(actual, lines);
      }
      assertThat(got).as("%s", lines).isEqualTo(wanted);
    }

    private static RespReply lastReply(SimApplication application, List<String> lines) {
      lines.forEach(application.writer::send);
      return application.writer.await(lines.size()).getLast();
    }

    private static ReplyRule scenarioRule(byte[][] command) {
      return switch (new String(command[0], StandardCharsets.ISO_8859_1)) {
        // The count omits a subscriber that gets the message by replay after a handover.
        case "PUBLISH", "SPUBLISH" -> ReplyRule.SAME_KIND;

        // The length of a queue depends on how fast the worker is.
        case "RPUSH" -> ReplyRule.SAME_KIND;
        case "KEYS" -> ReplyRule.ANY_ORDER;
        default -> ReplyRule.EXACT;
      };
    }
  }
}
