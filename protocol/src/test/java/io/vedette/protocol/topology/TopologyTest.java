package io.vedette.protocol.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TopologyTest {
  private static Shard shard(int index, int count) {
    Endpoint control = new Endpoint("h", 9_000 + index);
    return new Shard(
        "shard-" + index,
        SlotSet.even(index, count),
        1,
        "node-1",
        7,
        List.of(
            new CopyLocation("node-1", new Endpoint("h", 7_000 + index), control),
            new CopyLocation("node-2", new Endpoint("h", 8_000 + index), control)));
  }

  @Test
  void slotsSplitAsRedisClusterWouldAndEverySlotHasItsShard() {
    Topology topology =
        new Topology(new TopologyVersion(1, 1), List.of(shard(0, 3), shard(1, 3), shard(2, 3)));
    assertThat(topology.shards().getFirst().slots().toString()).isEqualTo("0-5460");
    for (int slot = 0; slot < SlotRange.SLOTS; slot++) {
      assertThat(topology.shardOfSlot(slot).orElseThrow().slots().contains(slot)).isTrue();
    }
    assertThat(topology.shardOfSlot(16_383).map(it -> it.masterCopy().endpoint()))
        .contains(new Endpoint("h", 7_002));
    assertThat(Topology.none().shardOfSlot(0)).isEmpty();
  }

  @Test
  void refusesUnassignedSlotsAndAMasterOutsideItsShard() {
    assertThatThrownBy(() -> new Topology(new TopologyVersion(1, 1), List.of(shard(0, 2))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> shard(0, 1).withMaster("node-9", 1, 2))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aRestartedProcessIsNoLongerTheMaster() {
    Shard shard = shard(0, 1);
    assertThat(shard.isMaster("node-1", 7)).isTrue();
    assertThat(shard.isMaster("node-1", 8)).isFalse();
    Shard failedOver = shard.withMaster("node-2", 5, 2);
    assertThat(failedOver.masterCopy().node()).isEqualTo("node-2");
    assertThat(failedOver.replicas()).extracting(CopyLocation::node).containsExactly("node-1");
  }

  @Test
  void slotsMayLieInManyRanges() {
    SlotSet odd = SlotSet.of(List.of(new SlotRange(5, 9), new SlotRange(0, 2)));
    assertThat(odd).hasToString("0-2,5-9").isEqualTo(odd.with(SlotSet.NONE));
    assertThat(odd.size()).isEqualTo(8);
    assertThat(SlotSet.parse("0-2,5-9")).isEqualTo(odd);
    assertThat(SlotSet.parse("")).isEqualTo(SlotSet.NONE);
    for (String bad : List.of("1", "2-1", "0-16384", "a-b", ",", "1-2,")) {
      assertThatThrownBy(() -> SlotSet.parse(bad)).isInstanceOf(IllegalArgumentException.class);
    }
    assertThat(odd.last(6)).hasToString("2-2,5-9");
    assertThat(odd.last(99)).isEqualTo(odd);
    assertThat(odd.without(odd.last(6))).hasToString("0-1");
    assertThat(odd.contains(4)).isFalse();
    assertThat(SlotSet.NONE.last(1)).isEqualTo(SlotSet.NONE).hasToString("");
  }

  @Test
  void allowsAShardWithoutSlotsButRejectsOverlappingSlots() {
    Shard all = shard(0, 2).withSlots(SlotSet.even(0, 1));
    Topology topology =
        new Topology(new TopologyVersion(1, 1), List.of(all, shard(1, 2).withSlots(SlotSet.NONE)));
    assertThat(topology.shardOfSlot(16_383)).contains(all);
    assertThatThrownBy(() -> new Topology(new TopologyVersion(1, 1), List.of(all, shard(1, 2))))
        .hasMessageContaining("also assigned to another shard");
  }

  @Test
  void migratingSlotsAreHiddenOnTheShardThatDoesNotOwnThem() {
    SlotMove move =
        new SlotMove(
            new TopologyVersion(1, 1), SlotSet.even(0, 9), "a", "b", SlotMove.Phase.COPYING);
    assertThat(move.isHiddenAt("b")).isTrue();
    assertThat(move.isHiddenAt("a")).isFalse();
    assertThat(move.in(SlotMove.Phase.CLEANING).isHiddenAt("a")).isTrue();
    assertThat(move.in(SlotMove.Phase.CLEANING).isHiddenAt("b")).isFalse();
    assertThat(move.in(SlotMove.Phase.DROPPING).isHiddenAt("b")).isTrue();
    assertThat(move.in(SlotMove.Phase.PLANNED).isHiddenAt("b")).isFalse();
  }

  @Test
  void versionsOrderByEpochFirst() {
    assertThat(new TopologyVersion(2, 0).isNewerThan(new TopologyVersion(1, 9))).isTrue();
    assertThat(new TopologyVersion(2, 1).isNewerThan(new TopologyVersion(2, 1))).isFalse();
  }

  @Test
  void endpointsReadBackTheirText() {
    assertThat(Endpoint.parse("[::1]:26379")).isEqualTo(new Endpoint("::1", 26_379));
    assertThat(new Endpoint("::1", 26_379)).hasToString("[::1]:26379");
    for (String bad : List.of("", "host", ":1", "h:", "h:x", "h:0", "h:65536")) {
      assertThatThrownBy(() -> Endpoint.parse(bad)).isInstanceOf(IllegalArgumentException.class);
    }
  }
}
