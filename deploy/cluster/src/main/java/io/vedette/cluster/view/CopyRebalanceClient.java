package io.vedette.cluster.view;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Asks the sentinels to rebalance shard copies across nodes and tracks their progress. They move
 * one copy at a time.
 */
public final class CopyRebalanceClient {
  private static final int POLL_MS = 200;

  /** After this time without a change, the sentinels are assumed to plan no more moves. */
  private static final long QUIET_NS = 15_000_000_000L;

  private CopyRebalanceClient() {}

  /** Sends the request to the first sentinel that is reachable. */
  private static void begin(ClusterInventory inventory, Consumer<String> progress) {
    try {
      new SentinelCaller(inventory, Timeout.whileProgressing(), progress)
          .call("SENTINEL", "SPREAD");
    } catch (ClusterException _) {
      // The sentinels spread the copies by themselves after a delay.
    }
  }

  /** Describes the pending moves; empty if there are none. */
  static Optional<String> remainingWork(ClusterView view) {
    if (view.shards().isEmpty()) {
      return Optional.of("no sentinel reports the topology");
    }
    int wanted = view.inventory().replicas();
    for (ShardView shard : view.shards()) {
      if (shard.replicas().size() > wanted) {
        return Optional.of(shard.name() + " has more replicas than configured");
      }
    }
    List<String> nodes =
        view.inventory().members(ProcessRole.NODE).stream()
            .filter(node -> node.condition() == Condition.RUNNING)
            .map(Entry::name)
            .toList();
    Map<String, Long> counts =
        view.nodes().values().stream()
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    List<Long> copies = nodes.stream().map(node -> counts.getOrDefault(node, 0L)).toList();
    return copies.isEmpty() || Collections.max(copies) - Collections.min(copies) < 2
        ? Optional.empty()
        : Optional.of(
            "some nodes have " + (Collections.max(copies)) + " shard copies, others fewer");
  }

  /** Rebalances copies onto new nodes, and waits until that finishes or stops making progress. */
  public static void complete(ClusterInventory inventory, Consumer<String> progress) {
    begin(inventory, progress);
    ClusterView view = ClusterView.look(inventory);
    long changedNs = System.nanoTime();
    Map<?, ?> before = view.nodes();
    String lastReported = "";
    while (remainingWork(view).isPresent() && System.nanoTime() - changedNs < QUIET_NS) {
      String current = remainingWork(view).get();
      if (!current.equals(lastReported)) {
        progress.accept("rebalancing shard copies: " + current);
        lastReported = current;
      }
      PollSleep.ms(POLL_MS);
      view = ClusterView.look(inventory);
      if (!view.nodes().equals(before)) {
        before = view.nodes();
        changedNs = System.nanoTime();
      }
    }
  }
}
