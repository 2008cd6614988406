package io.vedette.node.subsystem.cut;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.reply.WriteConfirmation;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.CutSnapshot;
import io.vedette.node.subsystem.slots.SlotMigrationState;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.transaction.CommitRecord;
import io.vedette.store.transaction.Lock;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Implements {@code VEDETTE CUT}, with which a backup finds one instant on all masters. Sentinels
 * and tools send it, at every feature level.
 *
 * <pre>
 * STATE       reports the slots, the placement rules, the stream position and the open transactions
 * BEGIN ms    blocks new commits, until END and for at most this time
 * PAUSE       also pauses all writes
 * END         resumes; succeeds only if this copy has been a paused master since PAUSE
 * </pre>
 *
 * <p>Every form replies like {@code STATE}, with an array of names and values; see {@link
 * #report(ReplyBuffer)}. {@code ms} is from 1 to 1000. An error ends the connection's cut: it is
 * {@code -TIMEOUT} after that time, and {@code -TRYAGAIN} after a change of the topology.
 *
 * <p>Confined to the shard's thread.
 */
public final class CutSubsystem implements Subsystem {
  private static final long MAX_LIMIT_MS = 1_000;

  private record TimeLimit(long session, long number) implements SubsystemMessage {}

  private final ShardCopyContext copy;
  private final CutHolds holds;
  private final Replication replication;
  private final WriteConfirmation confirmation;
  private final SlotMigrationState migration;
  private final InternalCommands commands;
  private final BooleanSupplier isSnapshotInProgress;
  private TopologyVersion version = Topology.none().version();

  /** The highest offset that a majority has held in {@link #confirmedEpoch}. */
  private long confirmedOffset;

  private long confirmedEpoch = -1;

  public CutSubsystem(
      ShardCopyContext copy,
      CutHolds holds,
      Replication replication,
      WriteConfirmation confirmation,
      SlotMigrationState migration,
      InternalCommands commands,
      BooleanSupplier isSnapshotInProgress) {
    this.copy = copy;
    this.holds = holds;
    this.replication = replication;
    this.confirmation = confirmation;
    this.migration = migration;
    this.commands = commands;
    this.isSnapshotInProgress = isSnapshotInProgress;
    copy.commands().register("vedette|cut", this::run);
    copy.messages().register(TimeLimit.class, limit -> holds.expire(limit.session, limit.number));
    copy.clients().onLeave(session -> holds.end(session.id()));
    replication.requests().setCutSnapshots(this::describeSnapshot);
  }

  private void run(Execution x) {
    long session = x.session().id();
    CutHolds.State state = holds.stateOf(session);
    try {
      if (state == CutHolds.State.EXPIRED) {
        throw new CommandError("TIMEOUT the cut took longer than its time limit");
      }
      if (state == CutHolds.State.CANCELED) {
        throw new CommandError("TRYAGAIN the topology changed during the cut");
      }
      requireMaster();

      boolean isBare = x.argumentCount() == 3;
      if (x.is(2, "BEGIN") && x.argumentCount() == 4 && state == CutHolds.State.NONE) {
        begin(session, x.integer(3));
      } else if (x.is(2, "PAUSE") && isBare && state == CutHolds.State.BLOCKING_COMMITS) {
        holds.pause(session);
      } else if (x.is(2, "END") && isBare && state == CutHolds.State.PAUSED) {
        holds.end(session);
      } else if (!x.is(2, "STATE") || !isBare) {
        throw new CommandError("ERR VEDETTE CUT takes STATE, or BEGIN ms, PAUSE and END in order");
      }
    } catch (CommandError e) {
      holds.end(session);
      throw e;
    }
    report(x.reply());
  }

  private void requireMaster() {
    SiteRole site = migration.topology().site().role();
    if (!site.isArchiving()) {
      throw new CommandError(
          "ERR only the primary site can be backed up, but this cluster's role is " + site.text());
    }
    // The stopped streams of a switchover need a last cut.
    if (!(replication.isRelay() ? copy.state().publishRefusal() == null : commands.mayRead())) {
      throw new CommandError("TRYAGAIN this copy is not a master that accepts writes");
    }
  }

  /**
   * Returns the offset that a failover keeps. Replicas acknowledge it within a second without a
   * request, which would itself extend the stream.
   */
  private long confirmedOffset() {
    if (!confirmation.writePolicy(null).countsCopies()) {
      return replication.offset();
    }
    long heldOffset =
        Math.min(replication.offset(), replication.quorum().heldOffset(ConfirmPolicy.IN_SYNC));
    confirmedOffset =
        confirmedEpoch == replication.epoch() ? Math.max(confirmedOffset, heldOffset) : heldOffset;
    confirmedEpoch = replication.epoch();
    if (replication.quorum().hasEnoughReplicas(ConfirmPolicy.IN_SYNC, copy.clock().monotonicMs())) {
      return confirmedOffset;
    }
    if (confirmedOffset >= replication.writtenOffset()) {
      // A failover could discard only heartbeats, which justify neither an exclusion nor a stalled
      // archive.
      return replication.offset();
    }
    replication.quorum().markNeeded();
    return confirmedOffset;
  }

  private void begin(long session, long limitMs) {
    if (limitMs < 1 || limitMs > MAX_LIMIT_MS) {
      throw new CommandError("ERR the time limit must be between 1 and " + MAX_LIMIT_MS + " ms");
    }
    copy.ports().schedule(limitMs, new TimeLimit(session, holds.begin(session)));
  }

  /** Cancels the cuts in progress if the role or the slots may have changed. */
  public void onTopology(Topology topology) {
    if (topology.version().isNewerThan(version)) {
      version = topology.version();
      holds.cancelAll();
      holds.setSwitchingOver(topology.site().role() == SiteRole.DRAINING);
    }
  }

  private void report(ReplyBuffer out) {
    Map<String, String> fields =
        new TreeMap<>(
            Map.of(
                "slots",
                slots().toString(),
                "hides-other-slots",
                hidesOtherSlots() ? "1" : "0",
                "importing",
                migration.arriving().isPresent() ? "1" : "0",
                "restoring",
                isRestoring() ? "1" : "0",
                "snapshot-in-progress",
                isSnapshotInProgress.getAsBoolean() ? "1" : "0",
                "replication-id",
                replication.history().id(),
                "offset",
                Long.toString(replication.offset()),
                "confirmed-offset",
                Long.toString(confirmedOffset())));
    if (placement().hasRules()) {
      fields.put("placement", placement().toString());
    }
    out.array(2 * (fields.size() + 2));
    fields.forEach((name, value) -> {
      out.bulk(name);
      out.bulk(value);
    });
    report("locks", locks(), out);
    report("commits", commits(), out);
  }

  private static void report(String name, List<String> ids, ReplyBuffer out) {
    out.bulk(name);
    out.array(ids.size());
    ids.forEach(out::bulk);
  }

  private CutSnapshot describeSnapshot(long timeMs) {
    Map<String, String> fields =
        new TreeMap<>(
            Map.of(
                CutFields.TIME, Long.toString(timeMs),
                CutFields.SLOTS, slots().toString(),
                CutFields.LOCKS, String.join("\n", locks()),
                CutFields.COMMITS, String.join("\n", commits())));
    if (placement().hasRules()) {
      fields.put(CutFields.PLACEMENT, placement().toString());
    }
    return new CutSnapshot(hidesOtherSlots() ? slots() : SlotSet.NONE, fields);
  }

  private KeyPlacement placement() {
    return migration.topology().placement();
  }

  private SlotSet slots() {
    return migration.shard().map(Shard::slots).orElse(SlotSet.NONE);
  }

  private boolean hidesOtherSlots() {
    return migration.topology().hasMoved() || !migration.hidden().isEmpty();
  }

  private boolean isRestoring() {
    byte[] key = CutFields.RESTORE_MARKER.getBytes(StandardCharsets.US_ASCII);
    return copy.keyspace().database(0).peek(key, 0, key.length) != null;
  }

  private List<String> locks() {
    return copy.keyspace().locks().all().stream().filter(Lock::isPrepared).map(Lock::id).toList();
  }

  private List<String> commits() {
    return copy.keyspace().commitRecords().all().stream().map(CommitRecord::id).toList();
  }
}
