package io.vedette.cli.restore;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The database that a restore writes to.
 *
 * @param address a proxy or a standalone server
 * @param copies the shard copies whose memory is checked; empty to check the address as a whole
 * @param placement maps the keys to the slots of those copies
 */
public record RestoreTarget(
    Address address, ClientAccess access, List<Copy> copies, KeyPlacement placement) {
  /**
   * A shard copy.
   *
   * @param copiesOnNode the number of copies that share the node's {@code maxmemory}
   */
  public record Copy(String name, String node, Address address, SlotSet slots, int copiesOnNode) {}

  /** Returns a standalone server, or the database behind a proxy. */
  public static RestoreTarget at(Address address, ClientAccess access) {
    return new RestoreTarget(address, access, List.of(), KeyPlacement.DEFAULT);
  }

  /** Returns a cluster, which is written through one of its proxies. */
  public static RestoreTarget of(ClusterInventory inventory) {
    ClusterView view = ClusterView.look(inventory);
    List<Copy> copies = new ArrayList<>();
    for (ShardView shard : view.shards()) {
      for (CopyInfo copy :
          Stream.concat(Stream.of(shard.master()), shard.replicas().stream()).toList()) {
        if (copy.reachable()) {
          String node = view.nodes().get(copy.address());
          copies.add(
              new Copy(
                  shard.name() + " on " + node,
                  node,
                  copy.address(),
                  SlotSet.parse(shard.slots()),
                  Collections.frequency(view.nodes().values(), node)));
        }
      }
    }
    Address proxy =
        view.requireProxy("the cluster has no known proxy; specify one with --to HOST:PORT");
    return new RestoreTarget(proxy, inventory.access(), copies, view.placement());
  }

  /** Returns a notice for the operator if the target may lack the placement rules of a backup. */
  Optional<String> placementNotice(KeyPlacement recorded) {
    if (!recorded.hasRules() || recorded.equals(placement)) {
      return Optional.empty();
    }
    String own = placement.hasRules() ? placement.toString() : "none";
    return Optional.of(
        "note: the backup has the placement rules "
            + recorded
            + (copies.isEmpty() ? "" : ", and the target has " + own)
            + "; a restore does not change the target's rules (see 'vedette reshard --together')");
  }
}
