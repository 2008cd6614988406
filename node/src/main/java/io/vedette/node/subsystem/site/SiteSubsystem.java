package io.vedette.node.subsystem.site;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.control.role.SiteGuard;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.node.subsystem.replication.replica.ReplicaRole;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import java.util.function.LongSupplier;

/**
 * Implements {@code VEDETTE SITE}, which a sentinel sends at every feature level. It needs a user
 * with all permissions. All forms but the first fail with {@code -TRYAGAIN} unless this copy is the
 * master in the given epoch, and is not handing over.
 *
 * <pre>
 * ARCHIVED lag-ms                       renews max-archive-lag; returns 1 if a limit is set
 * STATE epoch                           returns ID:OFFSET,..., 1 if a majority has that data,
 *                                       and its size as a percentage of the memory limit
 * CONTINUE epoch history offset         opens a feed at the copy's offset; returns its number
 * LOAD epoch history offset shared      opens a feed that begins with a snapshot; returns its number
 * APPEND epoch feed bytes               returns 1, or 0 if the bytes must be sent again later
 * </pre>
 *
 * <p>A <i>feed</i> carries the primary's archived stream to a standby's master. {@code history} and
 * {@code offset} name the position at which that stream starts. {@code shared} is the offset up to
 * which the archive has this copy's history.
 *
 * <p>Confined to the shard's thread.
 */
public final class SiteSubsystem implements Subsystem {
  /** A sentinel that has failed leaves its feed open, possibly with most of a snapshot. */
  private static final long MAX_FEED_SILENCE_MS = 600_000;

  private static final int EPOCH = 3;

  private final ShardCopyContext copy;
  private final CopyRoleController control;
  private final Replication replication;
  private final ReplicaRole replica;
  private final LongSupplier memoryPercent;

  /** Null unless a sentinel has opened one. */
  private ArchiveFeed feed;

  private long fedAtMs;

  public SiteSubsystem(
      ShardCopyContext copy,
      CopyRoleController control,
      Replication replication,
      LongSupplier memoryPercent) {
    this.memoryPercent = memoryPercent;
    this.copy = copy;
    this.control = control;
    this.replication = replication;
    this.replica = replication.replicaRole();
    copy.commands().register("vedette|site", this::run);
    copy.settings().subscribe(SiteGuard.MAX_ARCHIVE_LAG, control.site()::setMaxLagSeconds);
  }

  private void run(Execution x) {
    x.requireUnlimitedUser();
    int arguments = x.argumentCount();
    if (x.is(2, "ARCHIVED") && arguments == 4) {
      control.site().onArchived(Math.max(0, x.integer(3)), copy.clock().leaseMs());
      x.reply().integer(control.site().hasLagLimit() ? 1 : 0);
      return;
    }
    if (control.role() != CopyRole.MASTER
        || control.isHandingOver()
        || control.epoch() != x.integer(EPOCH)) {
      throw new CommandError("TRYAGAIN this copy is not the master in epoch " + x.integer(EPOCH));
    }
    if (x.is(2, "STATE") && arguments == 4) {
      report(x.reply());
    } else if (x.is(2, "CONTINUE") && arguments == 6) {
      if (x.integer(5) != replication.offset() || replication.isDataReleased()) {
        throw new CommandError("TRYAGAIN this copy is not at offset " + x.integer(5));
      }
      open(replication.offset()).expectStream(x.text(4));
      x.reply().integer(feed.number());
    } else if (x.is(2, "LOAD") && arguments == 7) {
      open(x.integer(6)).expectSnapshot(x.text(4), x.integer(5));
      x.reply().integer(feed.number());
    } else if (x.is(2, "APPEND") && arguments == 6) {
      x.reply().integer(tryAppend(x.integer(4), x.copy(5)) ? 1 : 0);
    } else {
      throw CommandError.SYNTAX;
    }
  }

  private void report(ReplyBuffer out) {
    long offset = replication.offset();
    // An acknowledgment proves that the replica's data belongs to this epoch.
    boolean isDurable =
        replication.waits().isMet(new OffsetCondition.MajorityDurable(), offset)
            && replication.quorum().isMajority(ReplicaProgress::hasAcknowledged);
    // Only a promotion waits for the majority.
    if (!isDurable && control.site().role() == SiteRole.PROMOTING) {
      replication.quorum().markNeeded();
    }
    out.array(3);
    out.bulk(replication.history().path(offset));
    out.integer(isDurable ? 1 : 0);
    out.integer(memoryPercent.getAsLong());
  }

  private ArchiveFeed open(long sharedBytes) {
    if (!replication.isRelay() || !control.site().role().isFollowing()) {
      throw new CommandError("ERR this cluster is not a standby");
    }
    int number =
        replica
            .openFeed()
            .orElseThrow(() -> new CommandError("OOM the copy waits for memory; see its log"));
    closeFeed();
    feed = new ArchiveFeed(copy, number, control.epoch(), sharedBytes);
    fedAtMs = copy.clock().monotonicMs();
    return feed;
  }

  private boolean tryAppend(long number, byte[] bytes) {
    if (feed == null || feed.number() != number || !replica.isLinked(feed.number())) {
      throw new CommandError("TRYAGAIN the copy has closed this feed; see its log");
    }
    fedAtMs = copy.clock().monotonicMs();
    if (replica.isPaused()) {
      return false;
    }
    feed.append(bytes);
    return true;
  }

  @Override
  public void tick() {
    if (feed == null) {
      return;
    }
    if (!replica.isLinked(feed.number())) {
      closeFeed();
    } else if (copy.clock().monotonicMs() - fedAtMs > MAX_FEED_SILENCE_MS) {
      replication.cutLink();
      closeFeed();
    }
  }

  private void closeFeed() {
    if (feed != null) {
      feed.abandon();
      feed = null;
    }
  }
}
