package io.vedette.node.subsystem.replication;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.node.subsystem.replication.master.ConnectedReplicas;
import io.vedette.node.subsystem.replication.master.OffsetWaits;
import io.vedette.node.subsystem.replication.replica.ReleasedData;
import io.vedette.node.subsystem.replication.replica.ReplicaRole;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Switches a shard copy between master and replica. Confined to the shard's thread.
 *
 * <pre>
 * MASTER  --follow(endpoint)-->   REPLICA   (all waits end)
 * REPLICA --follow(another)-->    REPLICA   (keeps history and offset: partial resync if possible)
 * REPLICA --becomeMaster-->       MASTER    (a new history that branches off the old one)
 * any     --becomeRelay-->        REPLICA   (of the archive; see {@link MasterView#ARCHIVE})
 * REPLICA --cutLink-->            REPLICA   (without a link until told to follow)
 * </pre>
 */
public final class RoleTransitions {
  private final ReplicationState state;
  private final Keyspace keyspace;
  private final ReplicationPort port;
  private final RandomGenerator random;
  private final ConnectedReplicas replicas;
  private final OffsetWaits waits;
  private final ReplicaRole replicaRole;
  private final ReplicationLog log;
  private final ReplicationHistory history;
  private final ReleasedData released;

  /** The log offset at which this copy became the master in this epoch. */
  private long epochBeganAt;

  RoleTransitions(
      ReplicationState state,
      Keyspace keyspace,
      ReplicationPort port,
      RandomGenerator random,
      ConnectedReplicas replicas,
      OffsetWaits waits,
      ReplicaRole replicaRole) {
    this.state = state;
    this.keyspace = keyspace;
    this.port = port;
    this.random = random;
    this.replicas = replicas;
    this.waits = waits;
    this.replicaRole = replicaRole;
    this.log = state.log();
    this.history = state.history();
    this.released = replicaRole.released();
  }

  void becomeMaster(long inEpoch) {
    if (released.isReleased()) {
      replicaRole.disconnect();
      if (released.reloadThen(() -> becomeMaster(inEpoch))) {
        return;
      }
    }
    boolean unchanged = !state.isReplica() && inEpoch == state.epoch() && !state.awaitsRole();
    state.setEpoch(inEpoch);
    history.epoch(Math.max(history.epoch(), inEpoch));
    state.setHasHistory(true);
    released.markPresent();
    if (unchanged) {
      return;
    }
    epochBeganAt = log.offset();
    openStream();
    state.disk().historyChanged();
    replicas.closeAll();
  }

  private void openStream() {
    if (state.isReplica() || state.awaitsRole()) {
      state.setAwaitsRole(false);
      if (state.isReplica()) {
        onRoleChanged(Optional.empty());
        replicaRole.stopFollowing();
      }
      keyspace.expiryPolicy(ExpiryPolicy.DELETE);
      history.branch(ReplicationHistory.newId(random), log.offset());
      log.forgetDatabase();
      port.logInfo(
          "Master mode enabled; the previous replication ID is valid up to offset " + log.offset());
    }
  }

  void follow(Endpoint endpoint, long inEpoch, long nowMs) {
    if (replicaRole.isCatchingUp()
        || !replicaRole.alreadyFollows(endpoint)
        || inEpoch != state.epoch()) {
      startFollowing(new MasterView(endpoint, nowMs), inEpoch);
    }
  }

  /**
   * Replicates from a fenced copy whose data is at least of this copy's epoch, but confirms
   * nothing.
   */
  public void catchUpFrom(Endpoint source, long nowMs) {
    if (!replicaRole.isCatchingUp() || !replicaRole.alreadyFollows(source)) {
      MasterView view = new MasterView(source, nowMs);
      view.markFenced();
      // An empty copy has epoch 0, with which the handshake would not ask for the source's epoch.
      startFollowing(view, Math.max(1, history.epoch()));
    }
  }

  private void startFollowing(MasterView master, long inEpoch) {
    state.setEpoch(inEpoch);
    state.setAwaitsRole(false);
    if (!state.isReplica()) {
      log.endTransaction();
      keyspace.expiryPolicy(ExpiryPolicy.HIDE);
    }
    port.logInfo("Replicating from master " + master.endpoint());
    onRoleChanged(Optional.of(master.endpoint()));
    replicaRole.startFollowing(master);
  }

  /**
   * Makes this copy the master of a shard that must not extend its history. It keeps the primary's
   * replication ID and offsets, so its position in the archive is as durable as its data.
   */
  public void becomeRelay(long inEpoch, long nowMs) {
    follow(MasterView.ARCHIVE, inEpoch, nowMs);
    history.epoch(Math.max(history.epoch(), inEpoch));
    state.setHasHistory(true);
    state.disk().historyChanged();
  }

  /**
   * Runs before the role changes, so that no acknowledgment for the old role counts in the new one.
   */
  private void onRoleChanged(Optional<Endpoint> master) {
    if (!state.isReplica()) {
      waits.onDemoted();
    }
    replicas.closeAll();
    for (ReplicationListener listener : state.listeners()) {
      listener.onMasterChange(master);
    }
  }

  /** Ends a master's waits and links, because its offsets are about to restart. */
  void onRemoved() {
    if (!state.isReplica()) {
      waits.onDemoted();
      replicas.closeAll();
    }
  }

  /** Returns the epoch information that is sent to replicas. */
  MasterEpoch masterEpoch() {
    return state.isReplica()
        ? replicaRole.catchUp().masterEpoch(state.epoch())
        : new MasterEpoch(state.epoch(), epochBeganAt, log.offset());
  }
}
