package io.vedette.cli.hosts;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.view.ClusterInventory.Entry;
import io.vedette.cluster.view.ClusterView;
import io.vedette.protocol.topology.GroupView;
import java.util.List;

/** How far the processes of a joining host have come. */
public sealed interface JoinState {
  /** The processes do not serve yet, or the cluster is not ready. */
  record Waiting(String reason) implements JoinState {}

  /** The node and the proxy serve, and the cluster is ready. */
  record Ready() implements JoinState {}

  /** The sentinel votes. */
  record Voting(GroupView group) implements JoinState {}

  /**
   * The node and the proxy run, but the cluster cannot become ready until the operator starts or
   * removes other nodes. The new host may be their replacement.
   */
  record NodesLost(List<String> nodes) implements JoinState {}

  /** Does not wait for the whole cluster, because the sentinel may replace one that is down. */
  static JoinState ofSentinel(ClusterView view, String name) {
    if (view.group().contains(name)) {
      return new Voting(view.group());
    }
    return view.group().problems().stream()
        .findFirst()
        .<JoinState>map(Waiting::new)
        .orElse(waitingForHeartbeat(name));
  }

  /**
   * @param names the names of the new node and proxy
   */
  static JoinState ofHost(ClusterView view, List<String> names) {
    List<Entry> processes = view.inventory().processes();
    for (String name : names) {
      if (processes.stream().noneMatch(it -> it.name().equals(name) && it.isAlive())) {
        return waitingForHeartbeat(name);
      }
    }
    List<String> lost =
        view.inventory().members(ProcessRole.NODE).stream()
            .filter(node -> !node.isAlive() && view.nodes().containsValue(node.name()))
            .map(Entry::name)
            .toList();
    if (!lost.isEmpty()) {
      return new NodesLost(lost);
    }
    return view.missing().isEmpty() ? new Ready() : new Waiting(view.missing().getFirst());
  }

  private static JoinState waitingForHeartbeat(String name) {
    return new Waiting("no sentinel has received a heartbeat from " + name + " yet");
  }
}
