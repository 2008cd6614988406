package io.vedette.embedded;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterLayout;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.FreePorts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A cluster's layout with any number of proxies. A further proxy gets the next free ports after
 * those of the first.
 *
 * @param replicaPorts the read-only port of each further proxy, because all files name the same one
 */
record ProxyLayout(ClusterLayout layout, Map<ClusterMember, Integer> replicaPorts) {
  private static final int MAX_PROXIES = 8;

  /** Adds proxies to a layout that has one. */
  static ProxyLayout extend(ClusterLayout layout, int proxies, FreePorts ports) {
    ClusterException.require(
        proxies >= 1 && proxies <= MAX_PROXIES,
        "--proxies must be 1 to " + MAX_PROXIES + ", not " + proxies);
    List<ClusterMember> members = new ArrayList<>(layout.members());
    Map<ClusterMember, Integer> replicaPorts = new HashMap<>();
    for (int number = 2; number <= proxies; number++) {
      ClusterMember proxy =
          new ClusterMember(
              ProcessRole.PROXY,
              "proxy-" + number,
              ports.near(members.getLast().port() + 1),
              ports.block(1),
              ports.block(1));
      members.add(proxy);
      if (layout.replicaPort() != 0) {
        replicaPorts.put(proxy, ports.near(layout.replicaPort() + number - 1));
      }
    }
    return new ProxyLayout(new ClusterLayout(layout.options(), members), replicaPorts);
  }

  /** Returns a member's arguments, given those of its role. */
  List<String> arguments(ClusterMember member, List<String> ofRole) {
    List<String> all = new ArrayList<>(ofRole);
    if (replicaPorts.containsKey(member)) {
      all.addAll(List.of("--proxy-replica-port", replicaPorts.get(member).toString()));
    }
    return all;
  }
}
