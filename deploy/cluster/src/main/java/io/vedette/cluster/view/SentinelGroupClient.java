package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.view.ClusterInventory.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Changes the voting sentinels, and waits for the result. Blocking and not thread-safe. */
public final class SentinelGroupClient {
  private static final int POLL_MS = 100;
  private static final int TIMEOUT_MS = 2_000;

  /** Shorter than the ten seconds after which a sentinel drops a request. */
  private static final int REPEAT_MS = 2_000;

  /** How long a refusal may just mean that the previous change is still propagating. */
  private static final int SETTLE_MS = 4_000;

  private final ClusterInventory inventory;
  private final Timeout timeout;
  private final Consumer<String> progress;

  /**
   * The sentinels to poll. One that was down and does not answer is removed, or it would delay
   * every poll.
   */
  private final List<Entry> asked;

  public SentinelGroupClient(
      ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.inventory = inventory;
    this.timeout = timeout;
    this.progress = progress;
    this.asked = new ArrayList<>(inventory.members(ProcessRole.SENTINEL));
  }

  /** Returns whether this name or control address identifies a sentinel and not a node. */
  public boolean isSentinel(String name) {
    boolean isNode =
        inventory.members(ProcessRole.NODE).stream().anyMatch(it -> it.name().equals(name));
    return !isNode
        && (inventory.members(ProcessRole.SENTINEL).stream().anyMatch(it -> it.name().equals(name))
            || reports().stream().anyMatch(report -> report.group().contains(name)));
  }

  /** Returns the voters according to the sentinel with the newest topology. */
  public GroupView group() {
    return SentinelReport.newest(reports()).map(SentinelReport::group).orElse(GroupView.NONE);
  }

  /** Takes a sentinel's vote away. It then stops by itself. */
  public void remove(String sentinel) {
    GroupView before = group();
    if (before.voters().isEmpty()) {
      throw new ClusterException(
          "no sentinel responds, or the sentinels run a release that cannot remove one");
    }
    if (!before.contains(sentinel)) {
      throw new ClusterException(
          sentinel + " is not a voting sentinel; to remove it, stop its process");
    }
    request(report -> !report.group().contains(sentinel), "LEAVE", sentinel);
  }

  /** Makes the running sentinels the only voters. */
  public void forgetStopped() {
    request(report -> report.group().hasMajority(), "RECOVER", "SENTINELS");
  }

  /** Asks the sentinels in turn, because a leader needs the newest topology. */
  private void request(Predicate<SentinelReport> isDone, String subcommand, String argument) {
    long startMs = nowMs();
    long sentMs = startMs - REPEAT_MS;
    int turn = 0;
    List<SentinelReport> reports = reports();

    SentinelReport first =
        SentinelReport.newest(reports)
            .orElseThrow(() -> new ClusterException("no sentinel responds"));
    Predicate<SentinelReport> isChanged =
        isDone.and(report -> SentinelReport.AGE.compare(report, first) > 0);
    for (; ; reports = reports()) {
      // Require a majority of reports, because a single one may come from the sentinel that is
      // about to stop.
      long done = reports.stream().filter(isChanged).count();
      if (2 * done > reports.size()) {
        return;
      }
      long waitedMs = nowMs() - startMs;
      if (timeout.hasExpired(waitedMs, waitedMs) || reports.isEmpty()) {
        throw new ClusterException(
            "the voting sentinels have not changed; run 'vedette status' for details");
      }
      if (nowMs() - sentMs >= REPEAT_MS) {
        sentMs = nowMs();
        Address target = reports.get(turn++ % reports.size()).from();
        String refusal = send(target, subcommand, argument);
        boolean isFinal =
            refusal.startsWith("ERR ") && waitedMs >= SETTLE_MS || refusal.startsWith("NO");
        // A sentinel also refuses if an earlier request has taken effect since its last report.
        if (isFinal && !isChanged.test(SentinelReport.ask(target, inventory.access()))) {
          throw new ClusterException(refusal.substring(refusal.indexOf(' ') + 1));
        }
        if (turn > 1) {
          progress.accept("waiting (" + waitedMs / 1000 + " s)");
        }
      }
      PollSleep.ms(POLL_MS);
    }
  }

  /** Returns the error reply; empty if there is none, or no reply. */
  private String send(Address sentinel, String subcommand, String argument) {
    try (RespClient client = RespClient.connect(sentinel, TIMEOUT_MS, inventory.access())) {
      return client.call("SENTINEL", subcommand, argument) instanceof Reply.Failure(String message)
          ? message
          : "";
    } catch (IOException _) {
      return "";
    }
  }

  private List<SentinelReport> reports() {
    List<SentinelReport> reports =
        Parallel.each(asked, it -> SentinelReport.ask(it.address(), inventory.access()));
    List<SentinelReport> answers = reports.stream().filter(SentinelReport::isReachable).toList();
    asked.removeIf(
        sentinel ->
            !sentinel.isAlive()
                && answers.stream().noneMatch(it -> it.from().equals(sentinel.address())));
    return answers;
  }

  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }
}
