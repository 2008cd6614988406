package io.vedette.node.subsystem.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.node.subsystem.control.endpoint.ClusterDirectives;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementGuardsTest {

  private static final KeyPlacement RULES = KeyPlacement.parse("bull:*,größe;");

  @Test
  void slotsAreExportedOnlyUnderTheSameRules() {
    MigratingKeysRig rig = new MigratingKeysRig();
    rig.leaving();
    Replconf.Slots request = new Replconf.Slots(MigratingKeysRig.MOVING, RULES);
    assertThat(Replconf.parse(List.of(Replconf.SLOTS_OPTION, request.value())))
        .containsExactly(request);
    assertThat(rig.moving.exportedSlots(RULES)).isEqualTo(SlotSet.NONE);

    rig.moving.onTopology(rig.moving.topology().withPlacement(RULES));
    assertThat(rig.moving.exportedSlots(RULES)).isEqualTo(request.slots());
  }

  @Test
  void rulesExcludeClusterClients() {
    ConfigSet config = new ConfigSet(Directives.of(ClusterDirectives.CLUSTER_CLIENTS));
    EndpointDirectory directory = new EndpointDirectory("node-0", config);
    directory.onTopology(Topology.none().withPlacement(RULES));

    assertThatThrownBy(() -> config.change(List.of("cluster-clients", "yes"), false))
        .hasMessageContaining("cannot be combined with placement rules");
    assertThat(directory.warnings()).isEmpty();

    config.put(ClusterDirectives.CLUSTER_CLIENTS, true);
    assertThat(directory.warnings()).singleElement().asString().contains("placement rules");
  }
}
