package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.node.subsystem.replication.common.PsyncDecision;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import java.util.function.Consumer;

/**
 * Continues a replica's stream from the backlog or the append-only file, and falls back to {@link
 * FullResyncs}. Confined to the shard's thread.
 */
final class PartialResyncs {
  private final ReplicationSettings settings;
  private final ReplicationLog log;
  private final ReplicationHistory history;
  private final ReplicationPort port;
  private final AofCatchUpStarter catchUps;
  private final FullResyncs fullResyncs;
  private final Consumer<ConnectedReplica> disconnect;
  private long accepted;
  private long refused;

  PartialResyncs(
      ReplicationSettings settings,
      ReplicationLog log,
      ReplicationHistory history,
      ReplicationPort port,
      AofCatchUpStarter catchUps,
      FullResyncs fullResyncs,
      Consumer<ConnectedReplica> disconnect) {
    this.settings = settings;
    this.log = log;
    this.history = history;
    this.port = port;
    this.catchUps = catchUps;
    this.fullResyncs = fullResyncs;
    this.disconnect = disconnect;
  }

  long accepted() {
    return accepted;
  }

  long refused() {
    return refused;
  }

  void begin(ConnectedReplica member, String requestedReplId, long requestedOffset, long nowMs) {
    PsyncDecision decision = PsyncDecision.decide(requestedReplId, requestedOffset, history, log);
    switch (decision) {
      // The log exceeds the backlog after one large transaction. The next tick would disconnect the
      // replica, and it would ask for the same offset again.
      case PsyncDecision.Continue c when isOverLimit(log.offset() - c.fromOffset()) -> {
        refused++;
        fullResyncs.add(member, "the missing data exceeds the output buffer limit", nowMs);
      }
      case PsyncDecision.Continue c -> {
        accepted++;
        member.progress.startPartialResync(log.read(c.fromOffset()), nowMs);
        sendContinue(member);
        member.streamLog();
        port.requestTick(0);
        port.logInfo(
            "Partial resynchronization of " + member.describe() + " from " + c.fromOffset());
      }
      case PsyncDecision.FromFiles f -> fromFiles(member, f, nowMs);
      case PsyncDecision.Full f -> {
        if (!requestedReplId.equals(PsyncDecision.NO_HISTORY)) {
          refused++;
        }
        fullResyncs.add(member, f.reason(), nowMs);
      }
    }
  }

  private boolean isOverLimit(long lagBytes) {
    return settings.outputLimit.isHardLimitExceeded(lagBytes, log.backlogBytes());
  }

  private void fromFiles(ConnectedReplica member, PsyncDecision.FromFiles decision, long nowMs) {
    if (!catchUps.begin(member, decision.fromOffset(), nowMs)) {
      refused++;
      fullResyncs.add(member, decision.otherwise(), nowMs);
    }
  }

  /** Handles an event of the reader of the append-only file. */
  void onBacklog(ConnectedReplica member, BacklogEvent event, long nowMs) {
    AofCatchUp catchUp = member.catchUp;
    switch (event) {
      case BacklogEvent.Covered _ -> {
        accepted++;
        member.progress.startAofCatchUp(catchUp.behind(), catchUp.from(), nowMs);
        sendContinue(member);
        port.requestTick(0);
        port.logInfo(
            "Partial resynchronization of " + member.describe() + " from the append only file");
        catchUp.covered();
      }
      case BacklogEvent.Piece piece -> {
        if (catchUp.send(piece.bytes())) {
          member.endCatchUp();
          member.streamLog();
        }
      }
      case BacklogEvent.Failed failed -> {
        member.endCatchUp();
        if (member.progress.reader() == null) {
          refused++;
          fullResyncs.add(member, failed.reason(), nowMs);
        } else {
          catchUps.failed(nowMs);
          port.logInfo(
              "Partial resynchronization of replica "
                  + member.describe()
                  + " failed: "
                  + failed.reason());
          disconnect.accept(member);
        }
      }
    }
  }

  private void sendContinue(ConnectedReplica member) {
    String id = member.progress.understandsPsync2() ? history.id() : null;
    member.link().tell(new ReplicaLinkMessage.Continue(id));
  }
}
