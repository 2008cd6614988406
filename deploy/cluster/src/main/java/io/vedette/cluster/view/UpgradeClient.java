package io.vedette.cluster.view;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.status.UpgradeView;
import io.vedette.protocol.topology.SentinelGroup;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Takes the steps of a rolling upgrade, and waits for their results. Blocking and not thread-safe.
 */
public final class UpgradeClient {
  private static final int POLL_MS = 200;

  /** A process that has just restarted has reported its release after this time. */
  private static final int REPORTED_MS = 10_000;

  private final SentinelRequests sentinels;
  private final Timeout timeout;

  public UpgradeClient(ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.sentinels = new SentinelRequests(inventory, timeout, progress);
    this.timeout = timeout;
  }

  /** Returns the current state. Fails unless a sentinel with a topology responds. */
  public UpgradeView view() {
    return SentinelReport.newest(sentinels.awaitReports())
        .filter(it -> it.epoch() > 0)
        .map(it -> it.document().upgrade())
        .orElseThrow(() -> new ClusterException("no sentinel with a topology responds"));
  }

  public UpgradeView hold() {
    UpgradeView before = view();
    // An earlier hold proves nothing, because its end may be about to commit.
    UpgradeView view = commit("HOLD", it -> it.isHeld() && it.holds() > before.holds());
    if (!view.featureLevel().equals(before.featureLevel())) {
      throw new ClusterException(
          "the sentinels raised the level before the hold took effect: " + view.summary());
    }
    return view;
  }

  /** Ends a hold, and waits for the raise unless a process keeps preventing it. */
  public UpgradeView finish() {
    UpgradeView view = commit("FINISH", it -> !it.isHeld());
    long startMs = nowMs();
    while (view.isRaisePending()
        && !timeout.hasExpired(nowMs() - startMs, 0)
        && (view.waitingFor().isEmpty() || nowMs() - startMs < REPORTED_MS)) {
      PollSleep.ms(POLL_MS);
      view = view();
    }
    return view;
  }

  public void addDefaults() {
    commit(
        "DEFAULTS",
        it ->
            it.missingDefaults().keySet().stream().allMatch(SentinelGroup.SCRIPT_TIMEOUT::equals));
  }

  public void limitScripts() {
    commit("SCRIPTS", it -> !it.missingDefaults().containsKey(SentinelGroup.SCRIPT_TIMEOUT));
  }

  /** Makes the shards redirect the keys that they do not own. */
  public void redirectForeignKeys() {
    commit("REDIRECTS", it -> !it.acceptsForeignKeys());
  }

  private UpgradeView commit(String step, Predicate<UpgradeView> isDone) {
    view();
    sentinels.commit(
        it -> it.epoch() > 0,
        it -> isDone.test(it.document().upgrade()),
        "SENTINEL",
        "UPGRADE",
        step);
    return view();
  }
}
