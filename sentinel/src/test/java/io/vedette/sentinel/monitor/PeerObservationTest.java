package io.vedette.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DownVote;
import io.vedette.control.message.DownVotes;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.ProcessRelease;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerObservationTest {
  private static final Endpoint ANY = new Endpoint("host", 1);
  private static final Shard SHARD =
      new Shard(
          "shard-0", SlotSet.NONE, 1, "node-1", 7, List.of(new CopyLocation("node-1", ANY, ANY)));
  private static final DownVotes VOTES =
      new DownVotes(
          ANY,
          "db",
          "sentinel-2",
          "id",
          1,
          1,
          ANY,
          1,
          TopologyVersion.NONE,
          Optional.empty(),
          0,
          List.of(new DownVote("shard-0", "node-1", 1, false)),
          "",
          new DownVotes.Standing(
              0,
              false,
              Map.of(),
              List.of(),
              TopologyVersion.NONE,
              ProcessRelease.OWN,
              FeatureLevel.SUPPORTED,
              Optional.empty()),
          ExternalAddress.NONE);

  private final PeerObservation peer = new PeerObservation(ANY);

  @Test
  void aVoteThatWasQueuedDuringAPauseCountsOnlyWhenItIsRepeated() {
    peer.onDownVotes(VOTES, 0, 10_000);
    peer.onTiltEnded(11_000);
    assertThat(peer.reportsDown(SHARD, SHARD.master(), 11_000)).isFalse();
    peer.onDownVotes(VOTES, 0, 11_100);
    assertThat(peer.reportsDown(SHARD, SHARD.master(), 11_100)).isTrue();
  }

  @Test
  void aVoteThatWasRepeatedDuringTheTiltCounts() {
    peer.onDownVotes(VOTES, 0, 10_500);
    peer.onTiltEnded(11_000);
    assertThat(peer.reportsDown(SHARD, SHARD.master(), 11_000)).isTrue();
  }
}
