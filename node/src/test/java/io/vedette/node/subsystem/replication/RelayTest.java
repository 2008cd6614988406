package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a relay whose replica has more of their history. */
class RelayTest {
  private final ReplicationSimulation world = new ReplicationSimulation(5);
  private final SimCopy replica = world.addCopy(1);
  private final SimCopy relay = world.addCopy(2);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theReplicaWaitsOnlyIfTheRelayCanCatchUp(boolean mayAdvance) {
    replica.replication.settings().node = "node-1";
    replica.replication.becomeMaster(1);
    relay.replication.follow(replica.endpoint, 1, world.nowMs);
    replica.write(0, "shared", "1");
    world.run(1_000);
    relay.replication.cutLink();
    replica.write(0, "unconfirmed", "1");

    relay.replication.settings().relayMayAdvance = mayAdvance;
    relay.replication.roles().becomeRelay(2, world.nowMs);
    relay.replication.requests().serveWithoutMaster();
    replica.replication.follow(relay.endpoint, 2, world.nowMs);
    world.run(3_000);

    assertThat(replica.replication.master().orElseThrow().isUp()).isEqualTo(!mayAdvance);
    assertThat(replica.holds("unconfirmed")).isEqualTo(mayAdvance);
  }
}
