package io.vedette.cli.importer;

import io.vedette.cli.importer.destination.ExpiryPause;
import io.vedette.cli.importer.replication.MasterFeed;
import io.vedette.cli.importer.source.SourceMaster;
import io.vedette.cluster.PollSleep;
import io.vedette.runtime.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replicates from all masters of the source, and tracks whether the target is in sync with them.
 */
final class ReplicationGroup implements AutoCloseable {
  private static final int POLL_MS = 20;
  private static final int REPORT_INTERVAL_MS = 2_000;
  private static final int HANDSHAKE_RETRY_MS = 2_000;

  private final ImportContext context;
  private final List<ReplicationImport> imports = new ArrayList<>();
  private final ExpiryPause expiry;
  private volatile boolean mayExpire;

  private ReplicationGroup(ImportContext context) {
    this.context = context;
    this.expiry = new ExpiryPause(context.target().endpoint());
  }

  /** Starts to replicate. Nothing is written to the target unless all masters accept. */
  static ReplicationGroup start(ImportContext context) throws MasterFeed.RefusedException {
    ReplicationGroup group = new ReplicationGroup(context);
    try {
      for (SourceMaster master : context.source().masters()) {
        Optional<String> obstacle = ImportChecks.findReplicationObstacle(master);
        if (obstacle.isPresent()) {
          throw new MasterFeed.RefusedException(obstacle.get());
        }
        master.startTimeline();
        MasterFeed feed =
            MasterFeed.begin(master.endpoint(), context.options().spool(), HANDSHAKE_RETRY_MS);
        group.imports.add(new ReplicationImport(master, feed, context));
      }
    } catch (MasterFeed.RefusedException e) {
      group.close();
      throw e;
    }
    if (!group.expiry.start(
        () -> !group.mayExpire || group.imports.stream().anyMatch(ReplicationImport::isLagging))) {
      context.report(
          "warning: %s rejected CONFIG SET keep-expired-until; keys can expire there before a TTL"
              + " extension arrives from the source",
          context.target().endpoint());
    }
    group.imports.forEach(ReplicationImport::start);
    return group;
  }

  /**
   * Returns when the target has every write that the source had when this method was called.
   *
   * @param onPoll runs while waiting, and may throw to end the wait
   */
  void awaitSync(Runnable onPoll) {
    long reportedMs = MonotonicClock.nowMs();
    List<Long> ends = null;
    while (true) {
      List<Long> reached = imports.stream().map(ReplicationImport::reachedOffset).toList();
      boolean isCopying = reached.contains(-1L);
      if (isCopying) {
        // Read the end offsets after the snapshot, to include the writes made during it.
        ends = null;
      } else if (ends == null) {
        ends =
            context.source().masters().stream()
                .map(master -> master.client().replicationOffset())
                .toList();
      }
      long behindBytes = 0;
      for (int i = 0; !isCopying && i < reached.size(); i++) {
        behindBytes += Math.max(0, ends.get(i) - reached.get(i));
      }
      if (!isCopying && behindBytes == 0) {
        return;
      }
      if (MonotonicClock.nowMs() - reportedMs >= REPORT_INTERVAL_MS) {
        reportedMs = MonotonicClock.nowMs();
        if (isCopying) {
          context.report("copying: %s", context.progress().text());
        } else {
          context.report("%,d bytes behind", behindBytes);
        }
      }
      onPoll.run();
      PollSleep.ms(POLL_MS);
    }
  }

  void awaitSync() {
    awaitSync(() -> {});
  }

  /** Returns how long the target takes to get the writes that the source has now. */
  long measureLagMs() {
    long startMs = MonotonicClock.nowMs();
    awaitSync();
    return MonotonicClock.nowMs() - startMs;
  }

  /**
   * Lets keys expire on the target whenever it does not lag, because clients may use it. Until this
   * call, only the source expires keys: even a short lag can lose the value of a renewed key.
   */
  void allowExpiryWhileInSync() {
    mayExpire = true;
  }

  /** Lets keys expire on the target, which has all writes of the source. */
  void endExpiryPause() {
    expiry.close();
  }

  /** Rules out a new snapshot, which deletes keys on the target, and waits for one in progress. */
  void forbidResync() {
    imports.forEach(ReplicationImport::forbidResync);
    awaitSync();
  }

  /** Stops after the writes in progress. */
  void stop() {
    imports.forEach(ReplicationImport::stop);
  }

  /** Throws the failure that has ended the import from a master, if there is one. */
  void checkFailure() {
    imports.forEach(ReplicationImport::reachedOffset);
  }

  @Override
  public void close() {
    imports.forEach(ReplicationImport::close);
    expiry.close();
  }
}
