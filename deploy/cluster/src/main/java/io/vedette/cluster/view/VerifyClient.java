package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.health.Verification.Outcome;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Makes masters verify their shards, and repairs copies. Blocking and not thread-safe.
 *
 * @param retryTime how long a shard that cannot be compared is tried again
 */
public record VerifyClient(
    ClusterInventory inventory, Duration retryTime, Consumer<String> progress) {
  private static final int TIMEOUT_MS = 10_000;
  private static final int POLL_MS = 50;
  private static final int RETRY_MS = 1_000;
  private static final int PROGRESS_INTERVAL_MS = 5_000;

  private List<ShardEntry> topology() {
    return new SentinelCaller(inventory, Timeout.whileProgressing(), progress).topology().shards();
  }

  /** Returns the names of the shards that have slots. */
  public List<String> shards() {
    return topology().stream().filter(it -> !it.slots().isEmpty()).map(ShardEntry::name).toList();
  }

  private ShardEntry find(String shard) {
    return topology().stream()
        .filter(it -> it.name().equals(shard))
        .findAny()
        .orElseThrow(() -> new ClusterException("no shard is named " + shard));
  }

  /** Verifies a shard. */
  public Verification verify(String shard) {
    // The time counts from the first failure, because one attempt can take minutes.
    Verification result = attempt(shard);
    long endMs = MonotonicClock.nowMs() + retryTime.toMillis();
    String reported = "";
    while (result.outcome() == Outcome.INCOMPLETE && MonotonicClock.nowMs() < endMs) {
      if (reported.isEmpty()) {
        reported =
            shard
                + ": "
                + result.summary()
                + "; trying again for up to "
                + retryTime.toSeconds()
                + " s";
        progress.accept(reported);
      }
      PollSleep.ms(RETRY_MS);
      result = attempt(shard);
    }
    return result;
  }

  private Verification attempt(String shard) {
    Address master = SentinelReport.addressOf(find(shard).master());
    try (RespClient client = RespClient.connect(master, TIMEOUT_MS, inventory.access())) {
      Reply reply = client.call("VEDETTE", "VERIFY", "START");
      ClusterException.require(!reply.is(ErrorCode.NOPERM), reply.text());
      long startMs = MonotonicClock.nowMs();
      for (long dueMs = PROGRESS_INTERVAL_MS; reply instanceof Reply.Text; PollSleep.ms(POLL_MS)) {
        if (MonotonicClock.nowMs() - startMs >= dueMs) {
          progress.accept(shard + ": " + reply.text() + " (" + dueMs / 1000 + " s)");
          dueMs += PROGRESS_INTERVAL_MS;
        }
        reply = client.call("VEDETTE", "VERIFY", "RESULT");
      }
      return reply.isError()
          ? Verification.impossible(shard, "the master replies " + reply.text())
          : DocumentReader.read(reply, Verification.class);
    } catch (IOException e) {
      return Verification.impossible(shard, "the master at " + master + ": " + e.getMessage());
    }
  }

  /** Replaces a node's copy by a full resync, after a handover if it is the master. */
  public void repair(String shard, String node) {
    if (find(shard).master().node().equals(node)) {
      progress.accept(shard + ": handing over the master");
      new ShardHandover(inventory, Timeout.whileProgressing(), progress).run(shard);
    }
    Address copy =
        find(shard)
            .copies()
            .filter(it -> it.node().equals(node))
            .map(SentinelReport::addressOf)
            .findAny()
            .orElseThrow(() -> new ClusterException(node + " has left " + shard));
    try {
      awaitLink(shard, copy);
      Reply reply = call(copy, "VEDETTE", "VERIFY", "RESYNC");
      ClusterException.require(!reply.isError(), "cannot resync " + node + ": " + reply.text());
      progress.accept(shard + ": resyncing " + node + ", which keeps its old files in 'replaced'");
      awaitLink(shard, copy);
    } catch (IOException e) {
      throw new ClusterException("cannot resync " + node + ": " + e.getMessage(), e);
    }
  }

  /** Waits for as long as the copy receives more of a snapshot than before. */
  private void awaitLink(String shard, Address copy) throws IOException {
    long receivedBytes = 0;
    long progressMs = MonotonicClock.nowMs();
    for (long reportedMs = progressMs; ; PollSleep.ms(POLL_MS)) {
      Map<String, String> info = call(copy, "INFO", "replication").infoFields();
      if ("up".equals(info.get("master_link_status"))) {
        return;
      }
      long bytes = Long.parseLong(info.getOrDefault("master_sync_read_bytes", "0"));
      if (bytes > receivedBytes) {
        receivedBytes = bytes;
        progressMs = MonotonicClock.nowMs();
      }
      if (progressMs - reportedMs >= PROGRESS_INTERVAL_MS) {
        reportedMs = progressMs;
        progress.accept(shard + ": received " + (receivedBytes >> 20) + " MB");
      }
      if (Timeout.whileProgressing().hasExpiredSince(progressMs)) {
        throw new IOException("it is not in sync with its master yet; read its log");
      }
    }
  }

  private Reply call(Address copy, String... command) throws IOException {
    return RespClient.callOnce(copy, TIMEOUT_MS, inventory.access(), command);
  }
}
