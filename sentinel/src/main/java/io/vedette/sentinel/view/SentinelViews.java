package io.vedette.sentinel.view;

import io.vedette.control.message.CopyWeight;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.status.MoveView;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.KnownMember;
import io.vedette.sentinel.monitor.QuorumCheck;
import io.vedette.sentinel.placement.KeyCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * An immutable snapshot of a sentinel's state. The Sentinel API, the diagnosis, the metrics and the
 * dashboard all derive from it.
 *
 * <p>A master is named after its shard. The database name refers to a proxy, which is shown as a
 * master. State maps use Redis's field names and order.
 *
 * @param topology the newest one known to be committed
 * @param byName the masters that the snapshot was taken for; other names appear as unknown
 * @param peers the state of the other sentinels
 * @param copiesByShard each shard's copies, its master first
 * @param infoLines the line of each master in INFO
 * @param tiltMs for how long this sentinel has been in TILT; -1 when it is not
 * @param diskStall why the disk keeps this sentinel from voting; empty when it does not
 * @param slowDiskWriteMs the duration of the slowest recent journal write; 0 unless it is slow
 * @param replicas the desired number of replicas per shard
 * @param moves the slot migrations in execution order
 * @param upgradeObstacles what prevents a raise of the feature level, apart from a hold
 * @param members the current and former members, including those that send no heartbeats
 */
public record SentinelViews(
    Topology topology,
    SequencedMap<String, MasterView> byName,
    List<SequencedMap<String, String>> peers,
    QuorumCheck quorum,
    Map<String, List<CopyView>> copiesByShard,
    List<String> infoLines,
    long tiltMs,
    String diskStall,
    long slowDiskWriteMs,
    int replicas,
    LeavingNodes leaving,
    List<MoveView> moves,
    KeyCheck keyCheck,
    FailureModel failureModel,
    RecoveryView recovery,
    GroupView group,
    List<String> upgradeObstacles,
    List<KnownMember> members) {

  /** The state of a master and of its replicas. */
  public record MasterView(
      SequencedMap<String, String> state, List<SequencedMap<String, String>> replicas) {}

  public List<SequencedMap<String, String>> masters() {
    return byName.values().stream().map(MasterView::state).toList();
  }

  public Optional<MasterView> master(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  public List<CopyView> copies(String shard) {
    return copiesByShard.getOrDefault(shard, List.of());
  }

  /** Returns a shard's size and load; empty until its master reports them. */
  public Optional<CopyWeight> weight(String shard) {
    return copies(shard).stream()
        .findFirst()
        .flatMap(CopyView::weight)
        .filter(it -> !it.bands().isEmpty());
  }

  /** Returns every process of the database, this sentinel among them. */
  public List<ProcessView> processes() {
    return failureModel.processes();
  }

  public ZoneReport zones() {
    return ZoneReport.of(failureModel);
  }
}
