package io.vedette.node.part.cluster;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.Part;
import io.vedette.node.part.control.ControlPart;
import io.vedette.node.part.control.Membership;
import io.vedette.node.part.pubsub.PubSub;
import io.vedette.node.part.replication.Replication;
import io.vedette.node.part.slots.MovingSlots;
import io.vedette.node.part.slots.SlotsPart;

/** The commands of Redis Cluster's clients, while {@code cluster-clients} has them served. */
public final class ClusterPart implements Part {
  public ClusterPart(
      Copy copy,
      Membership membership,
      Replication replication,
      ControlPart control,
      MovingSlots slots,
      PubSub pubSub) {
    Surroundings surroundings =
        new Surroundings(copy, membership, replication, control.downReports());
    ClusterCommands commands =
        new ClusterCommands(copy, membership, slots, control.control(), surroundings);
    Broadcasts broadcasts = new Broadcasts(membership, replication, slots, pubSub, control);
    control.onSealed(new CopyMaintenance(copy, membership.shard(), slots)::onSealed);
    copy.settings().follow(SlotsPart.CLUSTER_CLIENTS, broadcasts::follow);
    copy.settings()
        .follow(
            SlotsPart.CLUSTER_CLIENTS,
            isOn ->
                commands
                    .handlers()
                    .forEach(
                        (name, handler) ->
                            copy.commands().whileThere(name, isOn ? handler : null)));
  }
}
