package io.vedette.node.part.cluster;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.Part;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.part.control.ControlPart;
import io.vedette.node.part.slots.SlotsPart;
import java.util.List;

/** The commands of Redis Cluster's clients, while {@code cluster-clients} has them served. */
public final class ClusterPart implements Part {
  public static final Subsystem SUBSYSTEM = new Subsystem(List.of(), ClusterPart::new);

  private final Copy copy;
  private final ClusterCommands commands;

  private ClusterPart(Copy copy) {
    this.copy = copy;
    this.commands = new ClusterCommands(copy);
  }

  @Override
  public void joined() {
    copy.the(ControlPart.class).onSealed(new CopyMaintenance(copy)::onSealed);
    copy.settings().follow(SlotsPart.CLUSTER_CLIENTS, isOn -> Broadcasts.follow(copy, isOn));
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
