package io.vedette.cluster.view;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import java.util.function.Consumer;

/**
 * Moves the master of one shard to a replica. The sentinels keep the master if a copy stalls during
 * the handover, so the request is repeated and each repeat is reported. Blocking and not
 * thread-safe.
 */
public final class ShardHandover {
  private static final int POLL_MS = 20;
  private static final int REFUSED_PAUSE_MS = 1_000;

  /** After this time without a new epoch, the request is assumed to be lost. */
  private static final int REQUEST_MS = 10_000;

  private final SentinelCaller sentinels;
  private final Timeout timeout;
  private final Consumer<String> progress;

  public ShardHandover(ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.sentinels = new SentinelCaller(inventory, timeout, progress);
    this.timeout = timeout;
    this.progress = progress;
  }

  /**
   * Waits until the shard has another master. Throws on timeout, or if all sentinels refuse the
   * first request.
   */
  public void run(String shard) {
    ShardEntry before = find(shard);
    begin(shard);
    long startMs = nowMs();
    long repeatAtMs = startMs + REQUEST_MS;
    long epoch = before.epoch();
    while (true) {
      long askedMs = nowMs();
      ShardEntry current = find(shard);
      if (current.epoch() > before.epoch()
          && !current.master().node().equals(before.master().node())) {
        return;
      }
      String unchanged = before.master().node() + " is still the master of " + shard;
      if (timeout.hasExpired(askedMs - startMs, askedMs - startMs)) {
        throw new ClusterException(
            "handover failed: " + unchanged + "; check the replicas with 'vedette status'");
      }
      if (current.epoch() > epoch || askedMs >= repeatAtMs) {
        progress.accept(unchanged + "; requesting the handover again");
        epoch = Math.max(epoch, current.epoch());
        boolean isAccepted = request(shard).is("OK");
        repeatAtMs = nowMs() + (isAccepted ? REQUEST_MS : REFUSED_PAUSE_MS);
      }
      PollSleep.ms(POLL_MS);
    }
  }

  private void begin(String shard) {
    for (int asked = 1; request(shard) instanceof Reply.Failure(String message); asked++) {
      ClusterException.require(asked < sentinels.count(), "handover failed: " + message);
      sentinels.rotate();
    }
  }

  private Reply request(String shard) {
    return sentinels.request("SENTINEL", "FAILOVER", shard);
  }

  private ShardEntry find(String shard) {
    return sentinels.topology().shards().stream()
        .filter(it -> it.name().equals(shard))
        .findAny()
        .orElseThrow(
            () -> new ClusterException("handover failed: the sentinel does not know " + shard));
  }
}
