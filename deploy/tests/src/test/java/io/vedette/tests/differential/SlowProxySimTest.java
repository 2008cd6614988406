package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that handovers and reshards give no error to the clients of a slow or paused proxy. */
@ExtendWith(QuietServerLogs.class)
class SlowProxySimTest {
  private static final int DEFAULT_SEEDS = 3;
  private static final int ROUNDS = 8;
  private static final int WRITERS = 5;
  private static final int WRITE_PERIOD_MS = 25;
  private static final long TIMEOUT_MS = 60_000;
  private static final String WAIT = "WAIT 1 0";

  @ParameterizedTest
  @ValueSource(strings = {"in-sync", "no"})
  void everyCommandSucceedsOnce(String policy) {
    SimSeeds.run(
        "SlowProxySimTest",
        DEFAULT_SEEDS,
        (scheduler, log) -> new Run(scheduler, log, policy).run());
  }

  @Test
  void waitCountsReplicasIfTheNewTopologyArrivesBeforeTheOldMastersReply() {
    Run run = new Run(new Scheduler(1), new ArrayList<>(), "no");
    run.application.connectWriterToProxy();
    run.application.writer.call("SET bar 1");
    SimNode master = run.cluster.node(run.cluster.topology().shards().getFirst().master());
    run.network.delay(master, run.proxy, 500);
    run.cluster.sentinels().getFirst().requestFailover("shard-0");
    run.scheduler.runFor(300);

    assertThat(run.cluster.topology().shards().getFirst().master()).isNotEqualTo(master.host());
    assertThat(run.application.writer.call("WAIT 2 3000").text()).isEqualTo("2");
  }

  @Test
  void aBlockedClientDoesNotProlongAHandover() {
    Run run = new Run(new Scheduler(1), new ArrayList<>(), "in-sync");
    run.application.connectWriterToProxy();
    run.application.writer.call("SET bar 1");
    new SimByteConnection(run.application.clients, run.proxy.address()).send("BLPOP {bar}jobs 0");
    run.scheduler.runFor(10_000);
    run.cluster.sentinels().getFirst().requestFailover("shard-0");
    run.scheduler.runFor(100);

    long startMs = run.scheduler.nowMs();
    assertThat(run.application.writer.call("INCR bar").text()).isEqualTo("2");
    assertThat(run.scheduler.nowMs() - startMs).isLessThan(200);
  }

  private static final class Run {
    private final Scheduler scheduler;
    private final SimApplication application;
    private final SimCluster cluster;
    private final SimNetwork network;
    private final SimProxy proxy;
    private final List<String> log;
    private final List<String> errors = new ArrayList<>();
    private boolean isWriting = true;

    Run(Scheduler scheduler, List<String> log, String policy) {
      this.log = log;
      this.scheduler = scheduler;
      application = new SimApplication(scheduler, 3, "appendonly yes confirm-writes " + policy);
      cluster = application.cluster;
      network = application.clients.network();
      proxy = cluster.proxies().getFirst();
    }

    void run() {
      Bystanders bystanders = new Bystanders(cluster);
      bystanders.start();
      List<Workload> workloads = IntStream.range(0, WRITERS).mapToObj(Workload::new).toList();
      for (int round = 0; round < ROUNDS; round++) {
        scheduler.runFor(500);
        application.clients.startTimer(scheduler.random().nextInt(300), this::requestOperation);
        scheduler.runFor(scheduler.random().nextInt(1, 400));
        slowDown();
        scheduler.runFor(scheduler.random().nextInt(300, 2_000));
        network.heal();
        proxy.thaw();
        scheduler.runFor(1_000);
        assertThat(errors).withFailMessage(() -> errors.getFirst()).isEmpty();
      }
      isWriting = false;
      assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("the cluster settles").isTrue();
      scheduler.runFor(3_000);
      assertThat(errors).isEmpty();
      workloads.forEach(Workload::check);
      bystanders.finish();
    }

    private void requestOperation() {
      PlannedOperations.requestAny(cluster, scheduler, this::note);
    }

    private void slowDown() {
      int delayMs = scheduler.random().nextInt(100, 900);
      switch (scheduler.random().nextInt(3)) {
        case 0 -> {
          cluster.nodes().forEach(node -> network.delay(node, proxy, delayMs));
          note("replies take " + delayMs + " ms");
        }
        case 1 -> {
          cluster.nodes().forEach(node -> network.delay(proxy, node, delayMs));
          note("requests take " + delayMs + " ms");
        }
        default -> {
          proxy.freeze();
          note("the proxy is paused");
        }
      }
    }

    private void note(String event) {
      log.add(scheduler.nowMs() + " ms: " + event);
    }

    /** A client that publishes messages and pushes jobs, and a worker that waits for the jobs. */
    private final class Workload {
      private final SimByteConnection writer = connect();
      private final Queue<String> unanswered = new ArrayDeque<>();
      private final List<String> pushed = new ArrayList<>();
      private final List<String> popped = new ArrayList<>();
      private final int id;

      Workload(int id) {
        this.id = id;
        writer.setListener(reply -> recordError(unanswered.remove(), reply));
        application.clients.every(WRITE_PERIOD_MS, this::write);
        String pop = "BLPOP jobs:" + id + " 0";
        SimByteConnection worker = connect();
        worker.setListener(reply -> {
          recordError(pop, reply);
          if (!reply.isError()) {
            popped.add(reply.items().getLast().text());
          }
          worker.send(pop);
        });
        worker.send(pop);
      }

      private SimByteConnection connect() {
        return new SimByteConnection(application.clients, proxy.address());
      }

      private void write() {
        if (isWriting && unanswered.isEmpty()) {
          String job = "at-" + scheduler.nowMs();
          pushed.add(job);
          unanswered.add("PUBLISH news:" + id + " " + job);
          unanswered.add("RPUSH jobs:" + id + " " + job);
          if (id == WRITERS - 1) {
            unanswered.add(WAIT);
          }
          unanswered.forEach(writer::send);
        }
      }

      private void recordError(String command, RespReply reply) {
        if (reply.isError() || command.equals(WAIT) && reply.text().equals("0")) {
          errors.add(scheduler.nowMs() + " ms: " + command + ": " + reply);
        }
      }

      void check() {
        assertThat(unanswered).as("unanswered commands").isEmpty();
        assertThat(popped).as("jobs:" + id).isEqualTo(pushed);
      }
    }
  }
}
