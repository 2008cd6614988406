package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.ReplicaReport;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/**
 * Adapts {@link Replication} to the {@link CopyReplication} interface that {@link
 * CopyRoleController} uses.
 */
public final class ClusteredReplication implements CopyReplication {
  private final Replication replication;
  private final ShardClock clock;

  /**
   * @param clock must supply the same monotonic time as the replication's ticks
   */
  public ClusteredReplication(Replication replication, ShardClock clock) {
    this.replication = replication;
    this.clock = clock;
  }

  @Override
  public void becomeMaster(long epoch) {
    replication.becomeMaster(epoch);
  }

  @Override
  public void becomeRelay(long epoch) {
    replication.roles().becomeRelay(epoch, clock.monotonicMs());
  }

  @Override
  public void follow(Endpoint master, long epoch) {
    replication.follow(master, epoch, clock.monotonicMs());
  }

  @Override
  public void cutLink() {
    replication.cutLink();
  }

  @Override
  public void serveCatchUp(Endpoint master) {
    if (!replication.isReplica()) {
      // A restarted copy has no role yet, and only a replica leaves its stream unchanged.
      follow(master, dataEpoch());
    }
    replication.cutLink();
    replication.requests().serveWithoutMaster();
  }

  @Override
  public void catchUpFrom(Endpoint source) {
    replication.roles().catchUpFrom(source, clock.monotonicMs());
  }

  @Override
  public boolean isCatchingUp() {
    return replication.replicaRole().isCatchingUp();
  }

  @Override
  public boolean isReplicating() {
    return replication.replicaRole().isReplicating(clock.monotonicMs());
  }

  @Override
  public void discardData(boolean mayBeUnique) {
    replication.discardData(mayBeUnique);
  }

  @Override
  public String replicationId() {
    return replication.history().id();
  }

  @Override
  public long dataEpoch() {
    return replication.history().epoch();
  }

  @Override
  public long appliedOffset() {
    return replication.offset();
  }

  @Override
  public long fsyncedOffset() {
    return Math.max(0, replication.durableOffset());
  }

  @Override
  public boolean hasFsyncPromise() {
    return replication.disk().hasFsyncPromise();
  }

  @Override
  public boolean isCreatingAof() {
    return replication.hasAof() && replication.durableOffset() < 0;
  }

  @Override
  public boolean isLinkUp() {
    return replication.master().map(MasterView::isUp).orElse(false);
  }

  @Override
  public long linkDownMs() {
    return replication.master().map(master -> master.downMs(clock.monotonicMs())).orElse(0L);
  }

  @Override
  public List<ReplicaReport> replicas() {
    return replication.replicas().attached().stream()
        .filter(replica -> replica.listeningPort() > 0)
        .map(ClusteredReplication::report)
        .toList();
  }

  private static ReplicaReport report(ReplicaProgress replica) {
    return new ReplicaReport(
        new Endpoint(replica.host(), replica.listeningPort()),
        replica.appliedOffset(),
        replica.state() == ReplicaProgress.State.ONLINE);
  }
}
