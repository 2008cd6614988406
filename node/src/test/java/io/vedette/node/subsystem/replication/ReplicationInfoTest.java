package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.topology.Endpoint;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicationInfoTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @Test
  void roleReportsTheExpectedMasterWhileACopyIsLoading() {
    assertThat(client.send("ROLE")).contains("master");
    rig.replication.expectMaster(Optional.of(new Endpoint("10.0.0.1", 6379)), rig.nowMs);
    assertThat(client.send("ROLE")).contains("slave", "10.0.0.1", "connect");
    assertThat(rig.replication.isReplica()).as("it follows nobody yet").isFalse();
    rig.replication.expectMaster(Optional.empty(), rig.nowMs);
    assertThat(client.send("ROLE")).contains("master");
  }
}
