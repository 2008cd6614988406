package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Condition;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.GroupView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot of a cluster's state: masters and replicas according to the sentinels, and the role
 * and offset that each shard copy reports.
 *
 * @param sentinels one entry per sentinel, in inventory order
 * @param nodes the node that hosts the copy at each address
 * @param gaps pairs of running processes that cannot communicate
 * @param refusals reasons why masters reject writes; empty if all accept them
 * @param proxies one entry per proxy
 * @param members membership state, by role and name
 * @param zoneWarnings what the loss of a zone would cost; these do not affect readiness
 * @param recovery what keeps the cluster from healing itself; a data loss does not affect readiness
 * @param upgrade empty if no sentinel has a topology
 * @param moves the running and planned slot migrations
 */
public record ClusterView(
    ClusterInventory inventory,
    List<SentinelView> sentinels,
    List<ShardView> shards,
    Map<Address, String> nodes,
    List<Problem> gaps,
    List<Problem> refusals,
    List<ProxyView> proxies,
    Map<String, MemberView> members,
    List<ZoneView> zones,
    List<String> zoneWarnings,
    RecoveryView recovery,
    GroupView group,
    Optional<UpgradeView> upgrade,
    NoticeView notices,
    List<ReshardClient.Move> moves,
    KeyPlacement placement) {
  /**
   * A sentinel and its highest known epoch.
   *
   * @param refusal why the query failed; empty on success
   */
  public record SentinelView(Address address, String refusal, long epoch) {
    public boolean reachable() {
      return refusal.isEmpty();
    }
  }

  /**
   * The state of a proxy.
   *
   * @param answer {@code PONG} if it serves all shards; otherwise the error
   * @param silent whether it is unreachable from all sentinels
   */
  public record ProxyView(Address address, String answer, boolean silent) {
    public boolean serves() {
      return answer.equals("PONG");
    }
  }

  public ClusterView {
    sentinels = List.copyOf(sentinels);
    shards = List.copyOf(shards);
    nodes = Map.copyOf(nodes);
    gaps = List.copyOf(gaps);
    refusals = List.copyOf(refusals);
    proxies = List.copyOf(proxies);
    members = Map.copyOf(members);
  }

  /** Queries the processes; see {@link ClusterSurvey}. */
  public static ClusterView look(ClusterInventory inventory) {
    return ClusterSurvey.of(inventory).view();
  }

  /** Returns the warnings that do not concern zones. They do not affect readiness. */
  public List<String> warnings() {
    return Stream.concat(group.warnings().stream(), notices.warnings().stream()).toList();
  }

  /** Returns the zone of the named process; empty if it has none. */
  public Optional<ZoneView> zoneOf(String process) {
    return zones.stream().filter(zone -> zone.processes().contains(process)).findFirst();
  }

  /** Returns a process's membership state. */
  public MemberView member(Entry process) {
    return members.getOrDefault(
        MemberView.key(process.role().command(), process.name()), MemberView.NONE);
  }

  /** Returns a proxy address for clients; empty if no proxy is known. */
  public Optional<Address> proxy() {
    return proxies.stream()
        .filter(ProxyView::serves)
        .findFirst()
        .or(() -> proxies.stream().findFirst())
        .map(ProxyView::address);
  }

  /** Like {@link #proxy}, but fails with the message if no proxy is known. */
  public Address requireProxy(String message) {
    return proxy().orElseThrow(() -> new ClusterException(message));
  }

  /** Returns one sentence per {@linkplain #obstacles obstacle}. */
  public List<String> missing() {
    return Problem.sentences(obstacles());
  }

  /**
   * Returns the reasons why the cluster is not ready. Sentinels remember removed processes, so an
   * unreachable node counts only if it has copies, and an unreachable proxy only if no other proxy
   * serves.
   */
  public List<Problem> obstacles() {
    List<Problem> missing = new ArrayList<>();
    for (Entry node : inventory.members(ProcessRole.NODE)) {
      boolean isSpare = node.condition() == Condition.SILENT && !nodes.containsValue(node.name());
      if (node.condition() != Condition.RUNNING && !isSpare) {
        String reason = member(node).hasLeft() ? " (it shut down cleanly)" : "";
        missing.add(
            ProblemCode.PROCESS_DOWN.of(
                node.name(), node.name() + " " + node.condition().text() + reason));
      }
    }
    for (SentinelView sentinel : sentinels) {
      if (!sentinel.reachable()) {
        missing.add(
            notServing(
                ProcessRole.SENTINEL,
                sentinel.address(),
                "sentinel at " + sentinel.address() + " is not responding: " + sentinel.refusal()));
      } else if (sentinel.epoch() == 0) {
        missing.add(
            ProblemCode.NO_TOPOLOGY.of(
                nameAt(ProcessRole.SENTINEL, sentinel.address()),
                "sentinel at " + sentinel.address() + " has no topology yet"));
      }
    }
    // This keeps a rolling restart from stopping a process that could not start again.
    upgrade
        .map(UpgradeView::level)
        .filter(FeatureLevel::isObsolete)
        .ifPresent(level ->
            missing.add(
                ProblemCode.CONFIGURATION.of(
                    Problem.CLUSTER,
                    "the cluster is at " + level.describeObsolete(),
                    FeatureLevel.OBSOLETE_REMEDY)));
    missing.addAll(group.findings());
    missing.addAll(recovery.findings());
    boolean isServed = proxies.stream().anyMatch(ProxyView::serves);
    if (shards.isEmpty() && inventory.shards() > 0 && isServed) {
      missing.add(
          ProblemCode.NO_FAILOVER.of(
              Problem.CLUSTER, "all shards serve, but no sentinel answers, so none can fail over"));
    } else if (shards.isEmpty() && inventory.shards() > 0) {
      missing.add(
          ProblemCode.NO_TOPOLOGY.of(
              Problem.CLUSTER, "0 of " + inventory.shards() + " shards have a master"));
    }
    shards.forEach(shard -> missing.addAll(shard.obstacles(inventory.replicas())));
    missing.addAll(refusals);
    missing.addAll(gaps);
    for (ProxyView proxy : proxies) {
      if (!proxy.serves() && !(proxy.silent() && isServed)) {
        missing.add(
            notServing(
                ProcessRole.PROXY,
                proxy.address(),
                "proxy at " + proxy.address() + " is not ready: " + proxy.answer()));
      }
    }
    return Problem.ordered(missing);
  }

  private Problem notServing(ProcessRole role, Address address, String cause) {
    boolean isRunning =
        processAt(role, address).filter(it -> it.condition() == Condition.RUNNING).isPresent();
    return (isRunning ? ProblemCode.PROBE_FAILED : ProblemCode.PROCESS_DOWN)
        .of(nameAt(role, address), cause);
  }

  String nameAt(ProcessRole role, Address address) {
    return processAt(role, address).map(Entry::name).orElse(address.toString());
  }

  private Optional<Entry> processAt(ProcessRole role, Address address) {
    return inventory.members(role).stream().filter(it -> it.address().equals(address)).findFirst();
  }
}
