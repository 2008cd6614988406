package io.vedette.node.subsystem.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.SlotBand;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import org.junit.jupiter.api.Test;

class SlotWeightSamplerTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final SlotWeightSampler sampler =
      new SlotWeightSampler(rig.copy, rig.observation, rig.memory);

  private void tickFor(int seconds) {
    for (int i = 0; i < seconds; i++) {
      rig.nowMs += 1_000;
      sampler.tick();
      runBackgroundJobs();
    }
  }

  private void runBackgroundJobs() {
    while (rig.copy.background().hasWork()) {
      rig.fireTimers();
    }
  }

  private long bytesIn(String slots) {
    sampler.setSlots(SlotSet.parse(slots));
    runBackgroundJobs();
    return sampler.weight(true).orElseThrow().dataBytes();
  }

  @Test
  void scansResumeWhenDataMovesToAnotherSlotWithoutChangingItsSize() {
    ShardRig.Connection client = rig.connect();
    client.send("SET b value");
    tickFor(100);
    long bytes = bytesIn("0-8191");
    assertThat(bytes).isPositive();

    client.send("RENAME b a");
    tickFor(100);
    assertThat(bytesIn("0-8191")).isLessThan(bytes / 50);
    assertThat(sampler.isIdle()).isTrue();
  }

  @Test
  void aReportCarriesTheLastResultButNeverOneForOtherSlots() {
    ShardRig.Connection client = rig.connect();
    client.send("SET b value");
    tickFor(1);
    long bytes = bytesIn("0-16383");

    client.send("SET b " + "x".repeat(500));
    assertThat(bytesIn("0-16383")).isEqualTo(bytes);
    tickFor(3);
    assertThat(bytesIn("0-16383")).isGreaterThan(bytes);
    assertThat(sampler.weight(false).orElseThrow().bands()).isEmpty();

    sampler.setSlots(SlotSet.parse("0-99"));
    assertThat(sampler.weight(true)).isEmpty();
    runBackgroundJobs();
    assertThat(sampler.weight(true).orElseThrow().bands()).map(SlotBand::last).containsExactly(99);
  }

  @Test
  void newRulesDiscardTheEstimates() {
    // The key is in slot 5061, and its group "b" in 3300.
    rig.connect().send("SET {bar} value");
    tickFor(100);
    assertThat(bytesIn("5061-5061")).isPositive();

    KeyPlacement placement = KeyPlacement.parse("b");
    rig.keyspace.setPlacement(placement);
    sampler.setPlacement(placement);
    assertThat(sampler.weight(true)).isEmpty();
    assertThat(sampler.isIdle()).isFalse();

    tickFor(2);
    assertThat(sampler.weight(true)).isPresent();
    assertThat(bytesIn("5061-5061")).isZero();
    assertThat(bytesIn("3300-3300")).isPositive();
  }
}
