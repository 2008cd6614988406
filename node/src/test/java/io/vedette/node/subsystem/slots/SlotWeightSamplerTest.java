package io.vedette.node.subsystem.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotBand;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SlotWeightSamplerTest {
  private static final SlotSet ALL = SlotSet.even(0, 1);

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();
  private final SlotWeightSampler weighing =
      new SlotWeightSampler(rig.copy, rig.observation, rig.memory);

  private void passSeconds(int seconds) {
    for (int i = 0; i < seconds * 10; i++) {
      rig.nowMs += 100;
      weighing.tick();
    }
  }

  private static SlotBand band(CopyWeight weight, String tag) {
    int slot = Slots.slotOf(tag.getBytes(StandardCharsets.US_ASCII));
    return weight.bands().stream().filter(band -> band.last() >= slot).findFirst().orElseThrow();
  }

  @Test
  void tellsWhichSlotsAreHeavyAndWhichAreBusy() {
    passSeconds(1);
    for (int i = 0; i < 600; i++) {
      client.send("SET key" + i + " v");
      client.send("GET {busy}");
    }
    client.send("SET {heavy} " + "x".repeat(1_000_000));
    passSeconds(59);
    CopyWeight weight = weighing.weight(ALL);
    assertThat(band(weight, "busy").commandsPerMinute()).isBetween(450L, 750L);
    assertThat(weight.commandsPerSecond()).isBetween(15L, 25L);
    assertThat(band(weight, "heavy").bytes()).isBetween(900_000L, 1_200_000L);
    assertThat(weight.dataBytes()).isCloseTo(rig.copy.keyspace().memoryBytes(), within(1_000));
    assertThat(weight.bands()).hasSizeLessThan(100);
    assertThat(weighing.weight(SlotSet.NONE).bands()).as("a replica's").isEmpty();
  }

  private static org.assertj.core.data.Offset<Long> within(long bytes) {
    return org.assertj.core.data.Offset.offset(bytes);
  }

  @Test
  void busyShardsAreSampled() {
    assertThat(SlotLoad.interval(0)).isEqualTo(1);
    assertThat(SlotLoad.interval(100_000)).isEqualTo(1_000);
  }
}
