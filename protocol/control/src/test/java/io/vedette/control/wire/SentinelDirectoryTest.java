package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.state.LwwStore;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SentinelDirectoryTest {
  private static final Endpoint SELF = new Endpoint("node", 1);

  private final LwwStore store = new MemoryStore();

  private static List<Endpoint> sentinels(int... ports) {
    return IntStream.of(ports).mapToObj(port -> new Endpoint("s", port)).toList();
  }

  private static Topology topology(long epoch, int... ports) {
    List<SentinelGroup.Member> members =
        sentinels(ports).stream().map(it -> new SentinelGroup.Member(it, "")).toList();
    return Topology.none()
        .at(new TopologyVersion(epoch, 1))
        .withDatabaseId(7)
        .withSentinels(new SentinelGroup(members, 0, TopologyVersion.NONE, Map.of()));
  }

  @Test
  void remembersTheVotersUntilTheConfigurationChanges() {
    new SentinelDirectory(sentinels(1), store).follow(topology(5, 4, 5, 6));
    SentinelDirectory restarted = new SentinelDirectory(sentinels(1), store);
    restarted.follow(topology(4, 1, 2, 3));
    assertThat(restarted.voters()).isEqualTo(sentinels(4, 5, 6));
    assertThat(restarted.isLostAtRestart()).isFalse();
    assertThat(new SentinelDirectory(sentinels(9), store).voters()).isEqualTo(sentinels(9));
  }

  @Test
  void usesTheContactsOnlyWithoutAMajorityOfTheVoters() {
    SentinelDirectory directory = new SentinelDirectory(sentinels(1));
    directory.follow(topology(5, 4, 5, 6));
    assertThat(directory.recipients(SELF, Set.copyOf(sentinels(4))))
        .isEqualTo(sentinels(4, 5, 6, 1));
    assertThat(directory.recipients(SELF, Set.copyOf(sentinels(4, 5))))
        .isEqualTo(sentinels(4, 5, 6));
    assertThat(directory.isLostAtRestart()).isTrue();
  }
}
