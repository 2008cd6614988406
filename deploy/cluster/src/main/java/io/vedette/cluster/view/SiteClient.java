package io.vedette.cluster.view;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.MonotonicClock;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads and changes the role of a cluster among the sites that share an archive. Blocking. */
public final class SiteClient {

  private static final int POLL_MS = 50;

  /** A sentinel drops a request that is not repeated. */
  private static final long REPEAT_MS = 1_000;

  private static final long REPORT_MS = 5_000;

  /** A standby that is this close to the newest cut applies new writes, which is no progress. */
  private static final long CAUGHT_UP_MS = 10_000;

  private final SentinelCaller sentinels;

  public SiteClient(ClusterInventory inventory) {
    this.sentinels = new SentinelCaller(inventory, Timeout.whileProgressing(), _ -> {});
  }

  /**
   * Returns the status; it prefers a sentinel that reports no error, as one that is cut off does.
   */
  public SiteStatus status() {
    SiteStatus status = SiteStatus.parse(sentinels.call("INFO", "sentinel").text());
    for (int i = 1; i < sentinels.count() && !status.error().isEmpty(); i++) {
      sentinels.rotate();
      status = SiteStatus.parse(sentinels.call("INFO", "sentinel").text());
    }
    return status;
  }

  /** Sends a request once, and throws a {@link ClusterException} if the sentinel refuses it. */
  public void submit(SiteRequest request) {
    SentinelCaller.check(sentinels.request(command(request)));
  }

  private static String[] command(SiteRequest request) {
    return Stream.concat(Stream.of("SENTINEL", "STANDBY"), request.arguments().stream())
        .toArray(String[]::new);
  }

  /**
   * Sends a request, and repeats it until the cluster has a role.
   *
   * @param stallTimeout how long to wait while the standby applies no data that it is behind with
   * @return the last status, which has not reached the role after a timeout
   * @throws ClusterException if the sentinel refuses the request
   */
  public SiteStatus run(
      SiteRequest request, SiteRole goal, Duration stallTimeout, Consumer<String> progress) {
    submit(request);
    long sentMs = MonotonicClock.nowMs();
    long reportedMs = sentMs;
    long progressMs = sentMs;
    SiteStatus status = status();
    while (!status.hasReached(goal)
        && MonotonicClock.nowMs() - progressMs < stallTimeout.toMillis()) {
      PollSleep.ms(POLL_MS);
      if (MonotonicClock.nowMs() - sentMs >= REPEAT_MS) {
        // A repeated request is refused once the first one has taken effect.
        sentinels.call(command(request));
        sentMs = MonotonicClock.nowMs();
      }
      SiteStatus before = status;
      status = status();
      if (status.appliedBytes() != before.appliedBytes()
          && status.archiveMs() - status.cutMs() > CAUGHT_UP_MS) {
        progressMs = MonotonicClock.nowMs();
      }
      if (MonotonicClock.nowMs() - reportedMs >= REPORT_MS) {
        reportedMs = MonotonicClock.nowMs();
        progress.accept(
            "waiting: "
                + status.summary()
                + (status.error().isEmpty() ? "" : "; " + status.error()));
      }
    }
    return status;
  }
}
