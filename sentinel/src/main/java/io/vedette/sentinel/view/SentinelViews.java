package io.vedette.sentinel.view;

import io.vedette.control.message.CopyWeight;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.KnownMember;
import io.vedette.sentinel.monitor.QuorumCheck;
import io.vedette.sentinel.placement.KeyCheck;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A consistent read-only view of a sentinel's state for the Sentinel API.
 *
 * <p>A master is named after its shard. The database name refers to the proxy, shown as a master
 * without replicas. State maps use Redis's field names and order.
 */
public interface SentinelViews {
  /** The newest topology known to be committed. */
  Topology topology();

  List<SequencedMap<String, String>> masters();

  Optional<SequencedMap<String, String>> master(String name);

  /** Returns the state of each replica; an empty optional for an unknown name. */
  Optional<List<SequencedMap<String, String>>> replicas(String name);

  /** The copies of a shard, its master first; empty for an unknown name. */
  List<CopyView> copies(String shard);

  /** Returns a shard's size and load; empty until its master reports them. */
  default Optional<CopyWeight> weight(String shard) {
    return copies(shard).stream()
        .findFirst()
        .flatMap(CopyView::weight)
        .filter(told -> !told.bands().isEmpty());
  }

  /** The other sentinels; empty optional for an unknown name. */
  Optional<List<SequencedMap<String, String>>> sentinels(String name);

  /** The result of CKQUORUM; empty for an unknown name. */
  Optional<QuorumCheck> checkQuorum(String name);

  /** {@code name=shard-0,status=ok,address=ip:port,slaves=2,sentinels=3} for each master. */
  List<String> infoLines();

  /** For how long this sentinel has been in TILT; -1 when it is not. */
  long tiltMs();

  /** Why the disk keeps this sentinel from voting; empty when it does not. */
  String diskStall();

  /** The duration of the slowest recent journal write; 0 unless the disk is slow. */
  long slowDiskWriteMs();

  /** Returns the desired number of replicas per shard. */
  int replicas();

  /** Returns the nodes that have been asked to leave the database. */
  LeavingNodes leaving();

  /** Returns the slot migrations in execution order. */
  List<MoveView> moves();

  KeyCheck keyCheck();

  /** Every process of the database, this sentinel among them. */
  List<ProcessView> processes();

  /** The availability zones, and what the loss of each would cost. */
  default ZoneReport zones() {
    return ZoneReport.of(failureModel());
  }

  FailureModel failureModel();

  /** Returns the problems that prevent automatic recovery, and the recorded data losses. */
  RecoveryView recovery();

  /** The voting sentinels, and what is wrong with them. */
  GroupView group();

  /** The current and former members, including those that send this sentinel no heartbeats. */
  List<KnownMember> members();
}
