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

  /** Verifies a shard, and tries again while a copy is not compared. */
  public Verification verify(String shard) {
    Verification result = attempt(shard);
    // The time counts from the first failure, because one attempt can take minutes.
    long endMs = MonotonicClock.nowMs() + retryTime.toMillis();
    if (needsRetry(result) && retryTime.isPositive()) {
      progress.accept(
          shard + ": " + result.summary() + "; trying again for " + retryTime.toSeconds() + " s");
    }
    while (needsRetry(result) && MonotonicClock.nowMs() < endMs) {
      PollSleep.ms(RETRY_MS);
      Verification next = attempt(shard);
      boolean hidesFault = result.outcome().isFault() && next.outcome() == Outcome.INCOMPLETE;
      result = hidesFault ? result : next;
    }
    return result;
  }

  /** Another check would not find a damaged file that has been rewritten. */
  private static boolean needsRetry(Verification result) {
    return result.outcome() == Outcome.INCOMPLETE
        || result.outcome() == Outcome.DIFFERENT && !result.notCompared().isEmpty();
  }

  private Verification attempt(String shard) {
    Address master = SentinelReport.addressOf(find(shard).master());
    try (RespClient client = RespClient.connect(master, TIMEOUT_MS, inventory.access())) {
      Reply reply = client.call("VEDETTE", "VERIFY", "START");
      ClusterException.require(
          !reply.is(ErrorCode.NOPERM) && !reply.is(ErrorCode.NOAUTH),
          master
              + " replies "
              + reply.text()
              + "; log in as an administrator with --user and --password");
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
  public void repair(Verification found, String node) {
    String shard = found.shard();
    if (find(shard).master().node().equals(node)) {
      progress.accept(shard + ": handing over the master");
      new ShardHandover(inventory, Timeout.whileProgressing(), progress).run(shard);
    }
    ShardEntry entry = find(shard);
    Address copy =
        entry
            .copies()
            .filter(it -> it.node().equals(node))
            .map(SentinelReport::addressOf)
            .findAny()
            .orElseThrow(() -> new ClusterException(node + " has left " + shard));
    try {
      // The data that differs may be in memory only. The master must keep it through a restart,
      // and the replica's kept files must have it.
      if (found.agreeing().size() < 2 || found.differing().contains(entry.master().node())) {
        rewriteAof(SentinelReport.addressOf(entry.master()));
      }
      awaitLink(copy);
      boolean hasAof = rewriteAof(copy);
      Reply reply = call(copy, "VEDETTE", "VERIFY", "RESYNC");
      ClusterException.require(!reply.isError(), "cannot resync " + node + ": " + reply.text());
      progress.accept(
          shard + ": resyncing " + node + (hasAof ? ", which keeps its data in 'replaced'" : ""));
      awaitLink(copy);
    } catch (IOException e) {
      throw new ClusterException("cannot repair " + node + ": " + e.getMessage(), e);
    }
  }

  /** Returns false if the copy has no AOF. */
  private boolean rewriteAof(Address copy) throws IOException {
    if (!"1".equals(call(copy, "INFO", "persistence").infoFields().get("aof_enabled"))) {
      return false;
    }
    // A rewrite that is already running serves too.
    call(copy, "BGREWRITEAOF");
    await(
        copy,
        "its AOF rewrite",
        "current_save_keys_processed",
        Map.of(
            "aof_rewrite_scheduled", "0",
            "aof_rewrite_in_progress", "0",
            "aof_last_bgrewrite_status", "ok"));
    return true;
  }

  private void awaitLink(Address copy) throws IOException {
    await(copy, "its resync", "master_sync_read_bytes", Map.of("master_link_status", "up"));
  }

  /** Waits for fields of INFO, for as long as another one reaches new highs. */
  private void await(Address copy, String work, String counter, Map<String, String> wanted)
      throws IOException {
    long done = 0;
    long progressMs = MonotonicClock.nowMs();
    for (long reportedMs = progressMs; ; PollSleep.ms(POLL_MS)) {
      Map<String, String> info = call(copy, "INFO", "persistence", "replication").infoFields();
      if (info.entrySet().containsAll(wanted.entrySet())) {
        return;
      }
      long count = Long.parseLong(info.getOrDefault(counter, "0"));
      if (count > done) {
        done = count;
        progressMs = MonotonicClock.nowMs();
      }
      if (progressMs - reportedMs >= PROGRESS_INTERVAL_MS) {
        reportedMs = progressMs;
        progress.accept(copy + ": waiting for " + work + " (" + counter + " " + done + ")");
      }
      if (Timeout.whileProgressing().hasExpiredSince(progressMs)) {
        throw new IOException(copy + " makes no progress with " + work + "; read its log");
      }
    }
  }

  private Reply call(Address copy, String... command) throws IOException {
    return RespClient.callOnce(copy, TIMEOUT_MS, inventory.access(), command);
  }
}
