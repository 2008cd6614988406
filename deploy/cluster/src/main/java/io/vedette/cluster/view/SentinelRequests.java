package io.vedette.cluster.view;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Queries all sentinels, and repeats a request until they have committed it. Blocking and not
 * thread-safe.
 */
final class SentinelRequests {
  private static final int POLL_MS = 100;

  /** How long a sentinel keeps trying to commit a request. */
  private static final int REQUEST_MS = 10_000;

  /** Shorter than {@link #REQUEST_MS}, so that a request does not lapse. */
  private static final int REPEAT_MS = 2_000;

  private final ClusterInventory inventory;
  private final Timeout timeout;
  private final Consumer<String> progress;

  /** A sentinel that was down and does not answer is removed, or it would delay every poll. */
  private final List<Entry> asked;

  SentinelRequests(ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.inventory = inventory;
    this.timeout = timeout;
    this.progress = progress;
    this.asked = new ArrayList<>(inventory.members(ProcessRole.SENTINEL));
  }

  /** Returns the reports of the sentinels that answer, the newest topology first. */
  List<SentinelReport> reports() {
    List<SentinelReport> answers =
        Parallel.each(asked, it -> SentinelReport.ask(it.address(), inventory.access())).stream()
            .filter(SentinelReport::isReachable)
            .sorted(SentinelReport.AGE.reversed())
            .toList();
    asked.removeIf(sentinel ->
        !sentinel.isAlive()
            && answers.stream().noneMatch(it -> it.address().equals(sentinel.address())));
    return answers;
  }

  /** Like {@link #reports}, but waits if all sentinels stall. */
  List<SentinelReport> awaitReports() {
    List<SentinelReport> reports = reports();
    if (reports.isEmpty()) {
      new SentinelCaller(inventory, timeout, progress).awaitResponse();
    }
    return reports.isEmpty() ? reports() : reports;
  }

  /**
   * Repeats a request until most sentinels report its effect. It asks them in turn, because a
   * leader needs the newest topology. A refusal is final once every sentinel has given it, because
   * one that is cut off can be wrong.
   *
   * @param isAble selects the sentinels that know the command
   */
  void commit(
      Predicate<SentinelReport> isAble, Predicate<SentinelReport> isDone, String... command) {
    long startMs = nowMs();
    long sentMs = startMs - REPEAT_MS;
    long undecidedUntilMs = startMs;
    Refusal refusal = null;
    int refusals = 0;
    boolean wasAccepted = false;
    for (int turn = 0; ; PollSleep.ms(POLL_MS)) {
      long askedMs = nowMs();
      List<SentinelReport> reports = reports().stream().filter(isAble).toList();
      // A single report may come from a sentinel that is about to stop.
      if (2 * reports.stream().filter(isDone).count() > reports.size()
          && isDone.test(reports.getFirst())) {
        return;
      }
      boolean isUndecided =
          askedMs < undecidedUntilMs || !reports.isEmpty() && isDone.test(reports.getFirst());
      boolean hasExpired = timeout.hasExpired(askedMs - startMs, askedMs - startMs);
      if (refusal != null && !isUndecided && (hasExpired || refusals >= reports.size())) {
        throw new ClusterException(
            refusal.reason()
                + (wasAccepted
                    ? "; an earlier attempt was accepted, and can still take effect"
                    : ""));
      }
      if (hasExpired) {
        throw new ClusterException(
            "the sentinels have not confirmed the change, which can still take effect; run 'vedette status' for details");
      }
      boolean isNextDue =
          nowMs() - sentMs >= REPEAT_MS || refusals > 0 && refusals < reports.size();
      if (isNextDue && !reports.isEmpty()) {
        sentMs = nowMs();
        refusal = send(reports.get(turn++ % reports.size()).address(), command);
        refusals = refusal == null || refusal.is(ErrorCode.TRYAGAIN) ? 0 : refusals + 1;
        if (refusal == null) {
          wasAccepted = true;
          undecidedUntilMs = nowMs() + REQUEST_MS;
        }
        if (turn > 1 && refusals == 0) {
          progress.accept("waiting (" + (sentMs - startMs) / 1000 + " s)");
        }
      }
    }
  }

  /** Returns null if the sentinel has accepted the request, or may have. */
  private Refusal send(Address sentinel, String... command) {
    try {
      Reply reply =
          RespClient.callOnce(sentinel, SentinelReport.TIMEOUT_MS, inventory.access(), command);
      return reply instanceof Reply.Failure failure ? failure.refusal() : null;
    } catch (IOException _) {
      return null;
    }
  }
}
