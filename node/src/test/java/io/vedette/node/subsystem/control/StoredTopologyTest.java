package io.vedette.node.subsystem.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.state.LwwStore;
import io.vedette.node.subsystem.control.StoredTopology.Verdict;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredTopologyTest {
  private static final Endpoint ADDRESS = new Endpoint("db1", 7000);

  private List<String> lines = List.of();
  private final LwwStore store =
      new LwwStore() {
        @Override
        public List<String> load() {
          return lines;
        }

        @Override
        public void save(List<String> now) {
          lines = now;
        }
      };

  @Test
  void aRestartedNodeOffersItsTopologyToSentinelsThatAreBehind() {
    assertThat(start("node-1").offer(topology(7, 5))).isEqualTo(Verdict.APPLY);

    StoredTopology restarted = start("node-1");
    assertThat(restarted.offer(Topology.none())).isEqualTo(Verdict.OUTDATED);
    assertThat(restarted.offer(topology(7, 4))).isEqualTo(Verdict.OUTDATED);
    assertThat(restarted.newest().topology()).isEqualTo(topology(7, 5));
    assertThat(restarted.offer(topology(7, 5))).isEqualTo(Verdict.APPLY);
  }

  @Test
  void onlyANodeWithoutCopiesJoinsAnotherDatabase() {
    start("node-1").offer(topology(7, 5));
    assertThat(start("node-1").offer(topology(8, 9))).isEqualTo(Verdict.FOREIGN);
    assertThat(start("node-1").stamp().databaseId()).isEqualTo(7);

    assertThat(start("spare").offer(topology(8, 1))).isEqualTo(Verdict.APPLY);
    assertThat(start("spare").stamp().databaseId()).isEqualTo(8);
  }

  @Test
  void aDamagedFileIsIgnored() {
    lines = List.of("not Base64");
    assertThat(start("node-1").newest().topology().isNone()).isTrue();
  }

  private StoredTopology start(String name) {
    return new StoredTopology(new NodeIdentity(ADDRESS, "db", name, 1, "db1", 7001, ""), store);
  }

  private static Topology topology(long databaseId, long epoch) {
    List<CopyLocation> copies = List.of(new CopyLocation("node-1", ADDRESS, ADDRESS, ""));
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), epoch, "node-1", 1, copies);
    return new Topology(new TopologyVersion(epoch, 1), List.of(shard)).withDatabaseId(databaseId);
  }
}
