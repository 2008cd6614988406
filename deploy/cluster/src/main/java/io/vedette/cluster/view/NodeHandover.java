package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Hands over all masters of a node to other nodes, so that the node can stop without a failover.
 * Blocking and not thread-safe.
 */
public record NodeHandover(ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
  private static final int POLL_MS = 50;

  /** Longer than a sentinel's handover timeout. */
  private static final int RESEND_INTERVAL_MS = 3_000;

  /**
   * Waits until the node has no masters, and returns the shards that it handed over. Throws on
   * timeout.
   */
  public List<String> run(String node) {
    List<String> masters = mastersOn(node);
    long startMs = MonotonicClock.nowMs();
    long lastRequestMs = startMs - RESEND_INTERVAL_MS;
    for (List<String> left = masters; !left.isEmpty(); left = mastersOn(node)) {
      long nowMs = MonotonicClock.nowMs();
      if (timeout.hasExpired(nowMs - startMs, nowMs - startMs)) {
        throw new ClusterException(
            "handover timed out: "
                + node
                + " is still the master of "
                + String.join(", ", left)
                + "; check the replicas with 'vedette status'");
      }
      if (nowMs - lastRequestMs >= RESEND_INTERVAL_MS) {
        ask(left);
        lastRequestMs = nowMs;
      }
      PollSleep.ms(POLL_MS);
    }
    return masters;
  }

  /** The shards whose masters the node has. */
  public List<String> mastersOn(String node) {
    ClusterView view = awaitTopology();
    return view.shards().stream()
        .filter(shard -> node.equals(view.nodes().get(shard.master().address())))
        .map(ShardView::name)
        .toList();
  }

  /** A view without shards proves nothing while a sentinel is silent. */
  private ClusterView awaitTopology() {
    for (long startMs = MonotonicClock.nowMs(); ; PollSleep.ms(POLL_MS)) {
      ClusterView view = ClusterView.look(inventory);
      if (!view.shards().isEmpty()
          || view.sentinels().stream().allMatch(SentinelReport::isReachable)) {
        return view;
      }
      if (timeout.hasExpiredSince(startMs)) {
        throw new ClusterException(
            "no sentinel reports the masters; run 'vedette status' for details");
      }
      // Fails immediately if the sentinels are down or reject the login.
      new SentinelCaller(inventory, timeout, progress).topology();
    }
  }

  /**
   * Sends all handover requests to the first reachable sentinel. If there is none, {@link #run}
   * repeats them.
   */
  private void ask(List<String> shards) {
    SentinelCaller sentinels = new SentinelCaller(inventory.sentinels(), inventory.access());
    try {
      for (String shard : shards) {
        if (sentinels.callInTurn("SENTINEL", "FAILOVER", shard) instanceof Reply.Failure failure) {
          progress.accept("waiting to hand over " + shard + ": " + failure.message());
        }
      }
    } catch (IOException e) {
      progress.accept("cannot request the handover: " + e.getMessage());
    }
  }
}
