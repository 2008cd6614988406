package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Runs operations that no client may notice, one after another. */
final class PlannedOperations {
  private static final int COUNT = 4;
  private static final int POLL_MS = 20;
  private static final int MAX_SHARDS = 4;
  private static final long TIMEOUT_MS = 120_000;

  private enum Kind {
    HANDOVER,
    RESHARD,
    AOF_REWRITE,
    NODE_RESTART,
    FULL_RESYNC,
    REPLICA_STALL
  }

  private final SimCluster cluster;
  private final SimProcess operator;
  private final Scheduler scheduler;
  private final List<String> log;

  /** The remaining steps of the current operation. Each is polled until it returns true. */
  private final Queue<BooleanSupplier> steps = new ArrayDeque<>();

  private long deadlineMs;
  private long stepStartedAtMs;

  /**
   * @param log gets a line for each operation
   */
  PlannedOperations(SimApplication application, List<String> log) {
    this.cluster = application.cluster;
    this.operator = application.clients;
    this.scheduler = operator.scheduler();
    this.log = log;
  }

  /** Runs the workload again and again until all operations have finished. */
  void runWith(Runnable workload) {
    Bystanders bystanders = new Bystanders(cluster);
    bystanders.expectFlushes();
    bystanders.start();
    operator.every(POLL_MS, this::advance);
    while (!steps.isEmpty() || log.size() < COUNT) {
      workload.run();
      scheduler.runFor(scheduler.random().nextInt(20));
    }
    bystanders.finish();
  }

  /** Requests a handover or a reshard without waiting for earlier ones. */
  static void requestAny(SimCluster cluster, Scheduler scheduler, Consumer<String> log) {
    List<Shard> shards = cluster.topology().shards();
    if (scheduler.random().nextBoolean()) {
      String shard = scheduler.pick(shards).name();
      cluster.sentinels().getFirst().requestFailover(shard);
      log.accept("handover of " + shard);
    } else if (cluster.topology().moves().isEmpty()) {
      int wanted = shards.size() == 3 ? 2 : 3;
      cluster.sentinels().getFirst().requestReshard(wanted);
      log.accept("reshard to " + wanted);
    }
  }

  private void advance() {
    if (steps.isEmpty() && log.size() < COUNT) {
      plan();
    }
    while (!steps.isEmpty() && steps.element().getAsBoolean()) {
      steps.remove();
      stepStartedAtMs = scheduler.nowMs();
    }
    assertThat(steps.isEmpty() || scheduler.nowMs() < deadlineMs)
        .as("the operation finishes")
        .isTrue();
  }

  private void plan() {
    Kind kind = scheduler.pick(List.of(Kind.values()));
    Shard shard = scheduler.pick(cluster.topology().shards());
    log.add(scheduler.nowMs() + " ms: " + kind + " " + shard.name());
    deadlineMs = scheduler.nowMs() + TIMEOUT_MS;
    SimNode master = cluster.node(shard.master());
    switch (kind) {
      case HANDOVER -> handOver(each -> each.name().equals(shard.name()), master);
      case RESHARD -> reshard();
      case AOF_REWRITE ->
          run(() ->
              new SimByteConnection(operator, shard.masterCopy().endpoint()).send("BGREWRITEAOF"));
      case NODE_RESTART, FULL_RESYNC -> {
        handOver(_ -> true, master);
        run(master::kill);
        run(kind == Kind.FULL_RESYNC ? master::wipeDirectory : () -> {});
        pause(400);
        run(master::start);
      }
      case REPLICA_STALL -> {
        run(() ->
            shard
                .replicas()
                .forEach(it -> operator.network().block(cluster.node(it.node()), master)));
        pause(1_800);
        run(operator.network()::heal);
      }
    }
    steps.add(this::isSettled);
  }

  private boolean isSettled() {
    return cluster.topology().moves().isEmpty() && cluster.problem(stepStartedAtMs).isEmpty();
  }

  /** Hands over the node's masters among the selected shards, one at a time. */
  private void handOver(Predicate<Shard> selected, SimNode node) {
    steps.add(() -> {
      if (!isSettled()) {
        return false;
      }
      Optional<Shard> next =
          cluster.topology().shards().stream()
              .filter(selected)
              .filter(it -> it.master().equals(node.host()))
              .findFirst();
      next.ifPresent(it -> cluster.sentinels().getFirst().requestFailover(it.name()));
      stepStartedAtMs = scheduler.nowMs();
      return next.isEmpty();
    });
  }

  private void reshard() {
    int now = cluster.topology().shards().size();
    boolean grows = now == 1 || now < MAX_SHARDS && scheduler.random().nextBoolean();
    int wanted = grows ? now + 1 : now - 1;
    steps.add(() -> {
      boolean isDone = cluster.topology().shards().size() == wanted;
      if (!isDone && isSettled()) {
        cluster.sentinels().getFirst().requestReshard(wanted);
        stepStartedAtMs = scheduler.nowMs();
      }
      return isDone;
    });
  }

  private void run(Runnable action) {
    steps.add(() -> {
      action.run();
      return true;
    });
  }

  private void pause(int maxMs) {
    int durationMs = scheduler.random().nextInt(100, maxMs);
    steps.add(() -> scheduler.nowMs() >= stepStartedAtMs + durationMs);
  }
}
