package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Seeds;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares random pipelines of concurrent clients with Redis, while the cluster behind the proxy
 * hands over masters, loses a node and reshards. {@code -Dvedette.seed=N} selects other commands.
 */
@BorrowsCluster(ClusterKind.CONTAINER)
@Order(BorrowsCluster.LAST)
class PipelineDifferentialIT {
  private static final int SHARDS = 3;
  private static final int PIPELINES_AFTER_OPERATION = 10;

  @AutoClose
  private final RealRedis redis = RealRedis.startReference("pipeline-differential-redis");

  @AutoClose private final ExecutorService threads = Executors.newCachedThreadPool();
  private final long seed = Seeds.one();
  private final List<PipelineComparison> clients = new ArrayList<>();

  @Test
  void repliesMessagesAndDataMatchRedis(TestDeployment cluster) throws Throwable {
    // A reshard turns on automatic rebalancing, which a reset cannot undo.
    try (cluster) {
      // Only confirmed writes survive a failover. A busy machine must not make them time out.
      cluster.configure("confirm-writes", "in-sync");
      cluster.configure("confirm-timeout-ms", "20000");
      for (CommandMix mix :
          List.of(new StringsMix(), new HashMix(), new ListMix(), new SetMix(), new ZSetMix())) {
        clients.add(
            new PipelineComparison(redis.address(), cluster.proxy(), clients.size(), mix, seed));
      }
      for (int shard : List.of(0, SHARDS - 1)) {
        compareDuring("a handover", true, () -> cluster.handOver(shard));
      }
      compareDuring("a reshard to fewer shards", true, () -> reshard(cluster, SHARDS - 1));
      compareDuring("a reshard to more shards", true, () -> reshard(cluster, SHARDS));
      cluster.awaitReady();
      // A failover can lose messages, and leaves the outcome of a PUBLISH unknown.
      compareDuring(
          "a failover",
          false,
          () -> {
            cluster.kill(cluster.nodeOfMaster(SHARDS - 1));
            cluster.revive();
          });
      compareDuring("a handover after the failover", true, () -> cluster.handOver(1));
    } finally {
      for (PipelineComparison client : clients) {
        client.close();
      }
    }
  }

  private void compareDuring(String name, boolean mayPublish, Executable operation)
      throws Throwable {
    AtomicBoolean isDone = new AtomicBoolean();
    List<Future<Integer>> results =
        clients.stream()
            .map(client -> threads.submit(() -> compareUntil(isDone, client, mayPublish)))
            .toList();
    try {
      operation.execute();
    } finally {
      isDone.set(true);
    }
    int commands = 0;
    for (Future<Integer> result : results) {
      try {
        commands += result.get();
      } catch (ExecutionException e) {
        throw new AssertionError("during " + name + ", seed " + seed, e.getCause());
      }
    }
    System.out.println(commands + " commands agreed during " + name);
  }

  private static int compareUntil(
      AtomicBoolean isDone, PipelineComparison client, boolean mayPublish) throws IOException {
    int commands = 0;
    for (int left = PIPELINES_AFTER_OPERATION; left > 0; left -= isDone.get() ? 1 : 0) {
      commands += client.comparePipeline(mayPublish);
    }
    if (!mayPublish) {
      client.resubscribe();
    }
    client.compareMessages();
    client.compareData();
    return commands;
  }

  private static void reshard(TestDeployment cluster, int shards) {
    List<String> command =
        List.of("reshard", "--shards=" + shards, "--sentinel=" + cluster.sentinels().getFirst());
    ExternalProgram.Output output = Launcher.ofCheckout().run(Servers.WAIT_TIMEOUT, command);
    assertThat(output.status()).as(output.text()).isZero();
  }
}
