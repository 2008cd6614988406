package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Counts the invalidations of a connection that keeps switching its tracking mode, its REDIRECT
 * target and its RESP version, on a master and through a proxy.
 */
@ExtendWith(QuietServerLogs.class)
class TrackingSwitchesSimTest {
  private static final int DEFAULT_SEEDS = 2;
  private static final int ROUNDS = 100;
  private static final int SHARDS = 3;

  static LongStream seeds() {
    return SimSeeds.all(DEFAULT_SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMasterReportsEachChangeOnce(long seed) {
    SimApplication application = new SimApplication(new Scheduler(seed), 1, "appendonly no");
    run(application, application.cluster.topology().masterOf("shard-0").orElseThrow(), 1);
  }

  /** Each shard reports a flush on the upstream connection of each RESP version that has read. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aProxyReportsEachWriteOnceAndEachFlush(long seed) {
    SimApplication application = new SimApplication(new Scheduler(seed), SHARDS, "appendonly no");
    run(application, application.cluster.proxies().getFirst().address(), 2 * SHARDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aBroadcastClientMissesNoChangeWhileItSwitches(long seed) {
    Scheduler scheduler = new Scheduler(seed);
    SimApplication application = new SimApplication(scheduler, SHARDS, "appendonly no");
    application.connectWriterToProxy();
    SimByteConnection client =
        new SimByteConnection(
            application.clients, application.cluster.proxies().getFirst().address());
    assertThat(send(scheduler, client, "HELLO 3|CLIENT TRACKING ON BCAST PREFIX key:")).isEmpty();
    for (int round = 0; round < ROUNDS; round++) {
      String key = "key:" + round;
      List<String> switches =
          List.of("HELLO 3", "CLIENT CONFIRM no", "CLIENT CONFIRM in-sync", "WATCH a|UNWATCH");
      String update = "CLIENT TRACKING ON BCAST PREFIX " + round + ":";
      String lines =
          scheduler.pick(List.of("", update + "|"))
              + scheduler.pick(switches)
              + "|"
              + scheduler.pick(switches);
      application.writer.send("SET " + key + " 1");
      assertThat(send(scheduler, client, lines))
          .as(lines)
          .isNotEmpty()
          .extracting(push -> push.items().getLast())
          .allMatch(keys -> !keys.isNull() && keys.items().getFirst().text().equals(key));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void prefixesStayRegisteredWhenABrokenWatchEnds(long seed) {
    Scheduler scheduler = new Scheduler(seed);
    SimApplication application = new SimApplication(scheduler, 1, "appendonly no");
    SimByteConnection client =
        new SimByteConnection(
            application.clients, application.cluster.proxies().getFirst().address());
    send(scheduler, client, "HELLO 3|CLIENT TRACKING ON BCAST|WATCH a");
    application.cluster.node(application.cluster.shardOf("a").masterCopy().node()).kill();
    scheduler.runFor(5_000);
    assertThat(send(scheduler, client, "UNWATCH|GET a"))
        .anyMatch(push -> push.items().getLast().isNull());
    assertThat(send(scheduler, client, "SET a 1")).hasSize(1);
  }

  private static void run(SimApplication application, Endpoint server, int maxPerFlush) {
    Scheduler scheduler = application.clients.scheduler();
    SimByteConnection client = new SimByteConnection(application.clients, server);
    SimByteConnection target = new SimByteConnection(application.clients, server);
    String redirect = " REDIRECT " + target.call("CLIENT ID").text();
    target.call("SUBSCRIBE __redis__:invalidate");
    List<String> modes = List.of("OFF", "ON", "ON BCAST", "ON" + redirect, "ON BCAST" + redirect);
    List<String> log = new ArrayList<>();
    String mode = "OFF";
    for (int round = 0; round < ROUNDS; round++) {
      String switches = "";
      if (scheduler.random().nextBoolean()) {
        mode = scheduler.pick(modes);
        switches = "CLIENT TRACKING OFF|CLIENT TRACKING " + mode + "|";
      }
      int protocol = scheduler.pick(List.of(2, 3));
      log.add(switches + "HELLO " + protocol + "|GET key:" + round);
      assertThat(send(scheduler, client, log.getLast())).as("pushes after %s", log).isEmpty();
      assertThat(target.takeAll()).as("messages after %s", log).isEmpty();

      boolean isFlush = scheduler.random().nextBoolean();
      log.add(isFlush ? "MULTI|FLUSHDB|EXEC" : "SET key:" + round + " 1");
      List<RespReply> pushes = send(scheduler, client, log.getLast());
      int max = isFlush ? maxPerFlush : 1;
      int toTarget = mode.endsWith(redirect) ? 1 : 0;
      int toClient = mode.equals("OFF") || protocol == 2 ? 0 : 1 - toTarget;
      assertThat(pushes).as("pushes after %s", log).hasSizeBetween(toClient, toClient * max);
      assertThat(target.takeAll())
          .as("messages after %s", log)
          .hasSizeBetween(toTarget, toTarget * max);
    }
  }

  /** Sends commands that are separated by bars, and returns the push frames that arrive. */
  private static List<RespReply> send(Scheduler scheduler, SimByteConnection client, String lines) {
    Stream.of(lines.split("\\|")).forEach(client::send);
    scheduler.runFor(100);
    List<RespReply> frames = client.takeAll();
    assertThat(frames).as(lines).noneMatch(RespReply::isError);
    return frames.stream().filter(frame -> frame.type() == '>').toList();
  }
}
