package io.vedette.node.subsystem.replication;

import io.vedette.protocol.psync.Replconf;
import io.vedette.store.command.ClientSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;

/** Handles a replica's handshake, up to its PSYNC. Confined to the shard's thread. */
public final class ReplicaRequests {
  private final Replication replication;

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
   * A replica tells about itself.
   *
   * @return the reply line without CRLF, or empty where none is due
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
          // Acknowledgments count only after PSYNC, and then the link receives them.
          return Optional.empty();
        }
        default -> replication.replicas().member(sessionId, host, socket, nowMs).announced(option);
      }
      if (option instanceof Replconf.KnownEpoch known) {
        reply = replication.masterEpoch().line();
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
   * A master asks this replica to take over, with {@code PSYNC id offset FAILOVER}.
   *
   * @return an error, its code word first, or empty
   */
  public Optional<String> takeOver(String id) {
    if (replication.isMaster()) {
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
   * @return an error, its code word first, or empty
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
    if (!replication.mayExport(progress.slots())) {
      return Optional.of(
          "NOMASTERLINK Can't SYNC: this copy has not been told about the slot migration yet");
    }
    if (master.isPresent() && isSame(master.get(), progress)) {
      return Optional.of("ERR Replication loop: this copy is a replica of the requesting server");
    }
    replication.replicas().psync(sessionId, socket, id, offset, nowMs);
    return Optional.empty();
  }

  /**
   * A connection asks for a snapshot in the manner of Redis before PSYNC: it gets no reply line.
   */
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
}
