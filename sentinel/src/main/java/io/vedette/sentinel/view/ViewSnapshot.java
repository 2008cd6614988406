package io.vedette.sentinel.view;

import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.KnownMember;
import io.vedette.sentinel.monitor.QuorumCheck;
import io.vedette.sentinel.placement.KeyCheck;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** An immutable copy of a sentinel's views, which any thread may read. */
public record ViewSnapshot(
    Topology topology,
    Map<String, MasterView> byName,
    List<String> infoLines,
    long tiltMs,
    String diskStall,
    long slowDiskWriteMs,
    int replicas,
    LeavingNodes leaving,
    List<MoveView> moves,
    KeyCheck keyCheck,
    List<ProcessView> processes,
    FailureModel failureModel,
    RecoveryView recovery,
    GroupView group,
    List<KnownMember> members)
    implements SentinelViews {

  /** The views of one shard, or of the proxy that represents the database. */
  public record MasterView(
      Optional<SequencedMap<String, String>> state,
      Optional<List<SequencedMap<String, String>>> replicas,
      Optional<List<SequencedMap<String, String>>> sentinels,
      Optional<QuorumCheck> quorum,
      List<CopyView> copies) {}

  /** Copies the general views and those of the named masters. Other names appear as unknown. */
  public static ViewSnapshot of(SentinelViews live, Collection<String> masters) {
    Map<String, MasterView> byName = new LinkedHashMap<>();
    for (String name : masters) {
      byName.put(
          name,
          new MasterView(
              live.master(name),
              live.replicas(name),
              live.sentinels(name),
              live.checkQuorum(name),
              live.copies(name)));
    }
    return new ViewSnapshot(
        live.topology(),
        byName,
        live.infoLines(),
        live.tiltMs(),
        live.diskStall(),
        live.slowDiskWriteMs(),
        live.replicas(),
        live.leaving(),
        live.moves(),
        live.keyCheck(),
        live.processes(),
        live.failureModel(),
        live.recovery(),
        live.group(),
        live.members());
  }

  private Optional<MasterView> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  @Override
  public List<SequencedMap<String, String>> masters() {
    return byName.values().stream().flatMap(master -> master.state().stream()).toList();
  }

  @Override
  public Optional<SequencedMap<String, String>> master(String name) {
    return named(name).flatMap(MasterView::state);
  }

  @Override
  public Optional<List<SequencedMap<String, String>>> replicas(String name) {
    return named(name).flatMap(MasterView::replicas);
  }

  @Override
  public List<CopyView> copies(String shard) {
    return named(shard).map(MasterView::copies).orElse(List.of());
  }

  @Override
  public Optional<List<SequencedMap<String, String>>> sentinels(String name) {
    return named(name).flatMap(MasterView::sentinels);
  }

  @Override
  public Optional<QuorumCheck> checkQuorum(String name) {
    return named(name).flatMap(MasterView::quorum);
  }
}
