package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Reads and writes the keys a, b and c, which are on three shards, with the default settings. */
@ExtendWith(QuietServerLogs.class)
class MultiKeyCommandsSimTest {
  private static final int SEEDS = 3;
  private static final long TIMEOUT_MS = 60_000;

  @Test
  void noReadShowsPartOfACommandDuringAFailoverAndAReshard() {
    SimSeeds.run("MultiKeyCommandsSimTest", SEEDS, (scheduler, _) -> new Run(scheduler).run());
  }

  private static final class Run {
    private final Scheduler scheduler;
    private final SimCluster cluster;
    private final SimProcess host;
    private final List<List<String>> values = new ArrayList<>();
    private final List<String> sizes = new ArrayList<>();
    private int writeCount;

    Run(Scheduler scheduler) {
      this.scheduler = scheduler;
      SimNetwork network = new SimNetwork(scheduler, 500);
      List<String> directives =
          SimRespConnection.command(
              "confirm-writes in-sync appendonly yes protected-mode no lost-writes-max-bytes 0");
      cluster = new SimCluster(network, new SimClusterLayout(3, 3, directives, 1_000));
      host = new SimProcess(network, "client");
    }

    void run() {
      cluster.proxies().forEach(proxy -> proxy.setAtomicCommands(AtomicCommandsMode.AUTO));
      host.start();
      cluster.startAll();
      assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
      for (SimProxy proxy : cluster.proxies()) {
        repeat(connect(proxy), this::nextWrite, _ -> {});
        repeat(connect(proxy), () -> "MGET a b c", it -> values.add(SimRespConnection.texts(it)));
        repeat(connect(proxy), () -> "DBSIZE", it -> sizes.add(it.text()));
      }
      awaitReads();
      SimNode failed = scheduler.pick(cluster.nodes());
      failed.kill();
      awaitReads();
      failed.start();
      cluster.sentinels().getFirst().requestReshard(2);
      assertThat(scheduler.runUntil(() -> cluster.topology().shards().size() == 2, TIMEOUT_MS))
          .isTrue();
      awaitReads();

      assertThat(values).allMatch(read -> read.stream().distinct().count() == 1);
      assertThat(sizes).containsOnly("0", "3");
    }

    private String nextWrite() {
      return switch (scheduler.random().nextInt(8)) {
        case 0 -> "DEL a b c";
        case 1 -> "FLUSHDB";
        default -> "MSET a @ b @ c @".replace("@", Integer.toString(++writeCount));
      };
    }

    private SimRespConnection connect(SimProxy proxy) {
      return new SimRespConnection(host, proxy.address());
    }

    private void repeat(SimRespConnection client, Supplier<String> next, Consumer<Reply> onReply) {
      client.send(
          List.of(SimRespConnection.command(next.get())),
          replies -> {
            if (!(replies.getFirst() instanceof Reply.Failure)) {
              onReply.accept(replies.getFirst());
            }
            host.schedule(
                scheduler.random().nextInt(1, 20_000), () -> repeat(client, next, onReply));
          });
    }

    private void awaitReads() {
      int wanted = values.size() + 100;
      assertThat(scheduler.runUntil(() -> values.size() >= wanted, TIMEOUT_MS)).isTrue();
    }
  }
}
