package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.PsyncDecision;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.ClientSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Handles a replica's handshake, up to its PSYNC. Confined to the shard's thread. */
public final class ReplicaRequests {

  private final ReplicationState state;
  private final ConnectedReplicas replicas;
  private final ReplicationPort port;
  private final Supplier<MasterEpoch> masterEpoch;
  private Function<KeyPlacement, SlotSet> exportedSlots = _ -> SlotSet.NONE;

  /** The master without which this replica serves its data; null if there is none. */
  private MasterView formerMaster;

  /** Null outside a cluster. */
  private LongFunction<CutSnapshot> cutSnapshots;

  /**
   * Creates the handler.
   *
   * @param masterEpoch supplies the epoch information that replicas receive
   */
  public ReplicaRequests(
      ReplicationState state,
      ConnectedReplicas replicas,
      ReplicationPort port,
      Supplier<MasterEpoch> masterEpoch) {
    this.state = state;
    this.replicas = replicas;
    this.port = port;
    this.masterEpoch = masterEpoch;
  }

  /** Accepts replicas although this one is disconnected, until it follows another master. */
  public void serveWithoutMaster() {
    formerMaster = state.master();
  }

  public boolean isServingWithoutMaster() {
    return formerMaster != null && formerMaster == state.master();
  }

  /** Sets how to describe a backup's snapshot, given the time of its cut. */
  public void setCutSnapshots(LongFunction<CutSnapshot> describe) {
    cutSnapshots = describe;
  }

  /**
   * Handles REPLCONF.
   *
   * @return the reply line without CRLF; empty if there is no reply
   */
  public Optional<String> replconf(
      long sessionId, String host, ClientSocket socket, List<String> arguments, long nowMs) {
    String reply = "+OK";
    for (Replconf option : Replconf.parse(arguments)) {
      switch (option) {
        case Replconf.Refused refused -> {
          return Optional.of("-" + refused.error());
        }
        case Replconf.Acknowledge _, Replconf.GetAck _ -> {
          // Ignore it: acknowledgments count only after PSYNC, when the replica's link receives
          // them.
          return Optional.empty();
        }
        default -> replicas.member(sessionId, host, socket, nowMs).announced(option);
      }
      if (option instanceof Replconf.KnownEpoch known) {
        reply = masterEpoch.get().line();
        if (known.epoch() > state.epoch()) {
          port.newerEpochSeen(known.epoch());
        }
      } else if (option instanceof Replconf.CopyId) {
        List<String> path = new ArrayList<>(List.of(state.runId()));
        path.addAll(
            Optional.ofNullable(state.master()).map(MasterView::upstream).orElse(List.of()));
        reply = Replconf.UPSTREAM_REPLY + String.join(" ", path);
      } else if (option instanceof Replconf.KnownHistory asked) {
        long offset = state.log().offset();
        reply = Replconf.SHARED_REPLY + state.history().sharedBytes(asked.path(), offset);
      }
    }
    return Optional.of(reply);
  }

  /**
   * Handles PSYNC. Unless it is refused, a {@link ReplicaLink} takes over the socket and answers.
   */
  public Optional<Refusal> psync(
      long sessionId, String host, ClientSocket socket, String id, long offset, long nowMs) {
    Optional<MasterView> master = Optional.ofNullable(state.master());
    if (state.awaitsRole()) {
      return Optional.of(
          Refusal.of(
              ErrorCode.NOMASTERLINK, "Can't SYNC: this copy has not been given a role yet"));
    }
    boolean needsMaster = master.isPresent() && !isServingWithoutMaster();
    if (needsMaster && !master.get().isUp()) {
      return Optional.of(
          Refusal.of(ErrorCode.NOMASTERLINK, "Can't SYNC while not connected with my master"));
    }
    ReplicaProgress progress = replicas.member(sessionId, host, socket, nowMs);
    if (progress.cutTimeMs() != 0) {
      if (cutSnapshots == null || master.isPresent() || !progress.wantsSnapshotOnly()) {
        return Optional.of(
            Refusal.of(
                ErrorCode.ERR, "a snapshot at a cut needs rdb-only and the master of a shard"));
      }
      CutSnapshot cut = cutSnapshots.apply(progress.cutTimeMs());
      return replicas.snapshotAtCut(sessionId, socket, cut, nowMs)
          ? Optional.empty()
          : Optional.of(Refusal.of(ErrorCode.TRYAGAIN, "another snapshot is in progress"));
    }
    if (state.isRelay() && state.settings().relayMayAdvance && isAhead(progress)) {
      return Optional.of(
          Refusal.of(
              ErrorCode.NOMASTERLINK,
              "Can't SYNC until this copy has applied as much of the archive as its replica"));
    }
    if (!mayExport(progress.slots(), progress.placement())) {
      return Optional.of(
          Refusal.of(
              ErrorCode.NOMASTERLINK,
              "Can't SYNC: this copy has not been told about the slot migration yet"));
    }
    if (needsMaster && isSame(master.get(), progress)) {
      return Optional.of(
          Refusal.of(
              ErrorCode.ERR, "Replication loop: this copy is a replica of the requesting server"));
    }
    replicas.psync(sessionId, socket, id, offset, nowMs);
    return Optional.empty();
  }

  /** Handles the legacy SYNC command, which gets a snapshot without a reply line. */
  public Optional<Refusal> sync(long sessionId, String host, ClientSocket socket, long nowMs) {
    Optional<Refusal> refused = psync(sessionId, host, socket, PsyncDecision.NO_HISTORY, -1, nowMs);
    if (refused.isEmpty()) {
      replicas.progress(sessionId).withoutReplyLine();
    }
    return refused;
  }

  /**
   * A relay reaches such a replica soon. A full resync would report the difference as lost writes.
   */
  private boolean isAhead(ReplicaProgress peer) {
    return peer.isShardCopy()
        && state.history().sharedBytes(peer.historyPath(), Long.MAX_VALUE) > state.log().offset();
  }

  private static boolean isSame(MasterView master, ReplicaProgress peer) {
    return master.upstream().contains(peer.runId())
        || (peer.listeningPort() == master.endpoint().port()
            && Objects.equals(peer.host(), master.endpoint().host()));
  }

  /**
   * Sets the source of the slots that an importing shard may copy from here. A replica that wants
   * all slots is always allowed.
   */
  public void setExportedSlots(Function<KeyPlacement, SlotSet> leaving) {
    exportedSlots = leaving;
  }

  /**
   * Whether these slots may be exported, which means that the stream is prepared for an importer.
   * An empty set stands for an ordinary replica and is always allowed.
   */
  private boolean mayExport(SlotSet slots, KeyPlacement placement) {
    return slots.isEmpty() || slots.without(exportedSlots.apply(placement)).isEmpty();
  }
}
