package io.vedette.drill.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.fault.ChaosTarget.Abilities;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChaosTargetTest {
  private static List<String> skipped(Abilities abilities) {
    return Arrays.stream(ChaosFault.values())
        .filter(fault -> abilities.obstacle(fault).isPresent())
        .map(ChaosFault::id)
        .toList();
  }

  @Test
  void skipsFaultsThatWouldLoseDataByDesign() {
    assertThat(skipped(new Abilities(true, true, true, false, true))).isEmpty();
    assertThat(skipped(new Abilities(true, true, true, false, false))).containsExactly("lose-zone");
    assertThat(skipped(new Abilities(true, true, false, false, true)))
        .containsExactly("kill-all-nodes");
    assertThat(skipped(new Abilities(true, false, false, false, true)))
        .containsExactly("kill-node", "handover", "kill-all-nodes");
  }

  @Test
  void sendsNoSignalsToARemoteCluster() {
    assertThat(skipped(new Abilities(false, true, true, true, true)))
        .containsExactly(
            "kill-node",
            "pause-proxy",
            "kill-proxy",
            "kill-all-nodes",
            "lose-zone",
            "pause-sentinels");
    assertThat(skipped(new Abilities(false, true, true, false, true))).contains("pause-node");
  }
}
