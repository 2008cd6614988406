package io.vedette.node.subsystem.replication;

import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.keyspace.CachedScript;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.script.ScriptReplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Handles a replica's handshake, up to its PSYNC. Confined to the shard's thread. */
public final class ReplicaRequests {
  private final Replication replication;
  private Supplier<SlotSet> exportedSlots = () -> SlotSet.NONE;

  /** Null outside a cluster. */
  private LongFunction<CutSnapshot> cutSnapshots;

  ReplicaRequests(Replication replication) {
    this.replication = replication;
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
        default -> replication.replicas().member(sessionId, host, socket, nowMs).announced(option);
      }
      if (option instanceof Replconf.KnownEpoch known) {
        reply = masterEpoch().line();
        if (known.epoch() > replication.epoch()) {
          replication.port().newerEpochSeen(known.epoch());
        }
      } else if (option instanceof Replconf.CopyId) {
        List<String> path = new ArrayList<>(List.of(replication.runId()));
        path.addAll(replication.master().map(MasterView::upstream).orElse(List.of()));
        reply = Replconf.UPSTREAM_REPLY + String.join(" ", path);
      } else if (option instanceof Replconf.KnownHistory asked) {
        long offset = replication.log().offset();
        reply = Replconf.SHARED_REPLY + replication.history().sharedBytes(asked.path(), offset);
      }
    }
    return Optional.of(reply);
  }

  /**
   * Handles {@code PSYNC id offset FAILOVER}, which promotes this replica.
   *
   * @return an error with its prefix, or empty
   */
  public Optional<String> takeOver(String id) {
    if (!replication.isReplica()) {
      return Optional.of("ERR PSYNC FAILOVER can't be sent to a master.");
    }
    if (!id.equals(replication.history().id())) {
      return Optional.of("ERR PSYNC FAILOVER replid must match my replid.");
    }
    replication.becomeMaster(replication.epoch());
    return Optional.empty();
  }

  /**
   * Handles PSYNC. Unless it is refused, a {@link ReplicaLink} takes over the socket and answers.
   *
   * @return an error with its prefix, or empty
   */
  public Optional<String> psync(
      long sessionId, String host, ClientSocket socket, String id, long offset, long nowMs) {
    Optional<MasterView> master = replication.master();
    if (replication.awaitsRole()) {
      return Optional.of("NOMASTERLINK Can't SYNC: this copy has not been given a role yet");
    }
    if (master.isPresent() && !master.get().isUp()) {
      return Optional.of("NOMASTERLINK Can't SYNC while not connected with my master");
    }
    ReplicaProgress progress = replication.replicas().member(sessionId, host, socket, nowMs);
    if (progress.cutTimeMs() != 0) {
      if (cutSnapshots == null || master.isPresent() || !progress.wantsSnapshotOnly()) {
        return Optional.of("ERR a snapshot at a cut needs rdb-only and the master of a shard");
      }
      CutSnapshot cut = cutSnapshots.apply(progress.cutTimeMs());
      return replication.replicas().snapshotAtCut(sessionId, socket, cut, nowMs)
          ? Optional.empty()
          : Optional.of("TRYAGAIN another snapshot is in progress");
    }
    if (!mayExport(progress.slots())) {
      return Optional.of(
          "NOMASTERLINK Can't SYNC: this copy has not been told about the slot migration yet");
    }
    if (master.isPresent() && isSame(master.get(), progress)) {
      return Optional.of("ERR Replication loop: this copy is a replica of the requesting server");
    }
    replication.replicas().psync(sessionId, socket, id, offset, nowMs);
    return Optional.empty();
  }

  /** Handles the legacy SYNC command, which gets a snapshot without a reply line. */
  public Optional<String> sync(long sessionId, String host, ClientSocket socket, long nowMs) {
    Optional<String> refused = psync(sessionId, host, socket, PsyncDecision.NO_HISTORY, -1, nowMs);
    if (refused.isEmpty()) {
      replication.replicas().progress(sessionId).withoutReplyLine();
    }
    return refused;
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
  public void setExportedSlots(Supplier<SlotSet> leaving) {
    exportedSlots = leaving;
  }

  /**
   * Whether these slots may be exported, which means that the stream is prepared for an importer.
   * An empty set stands for an ordinary replica and is always allowed.
   */
  private boolean mayExport(SlotSet slots) {
    return slots.isEmpty() || slots.without(exportedSlots.get()).isEmpty();
  }

  /**
   * Appends what a snapshot of slots does not contain: whether this shard keeps data on disk, and
   * which scripts come from SCRIPT LOAD and must not be evicted.
   */
  void announceToImporter(Keyspace keyspace) {
    if (!replication.isReplica()) {
      replication.persistence().announce();
      keyspace.scripts().all().stream()
          .filter(CachedScript::isKept)
          .forEach(script -> replication.log().appendControl(ScriptReplication.of(script)));
    }
  }

  /** Returns the epoch information that is sent to replicas. */
  private MasterEpoch masterEpoch() {
    long epoch = replication.epoch();
    return replication.isReplica()
        ? replication.replicaRole().masterEpoch(epoch)
        : new MasterEpoch(epoch, replication.epochBeganAt(), replication.offset());
  }
}
