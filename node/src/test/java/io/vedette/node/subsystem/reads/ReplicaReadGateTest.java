package io.vedette.node.subsystem.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.control.role.CopyReplication;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.store.keyspace.ExpiryPolicy;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The copy has a replica's role but accepts writes, which stand for its master's stream. */
class ReplicaReadGateTest {
  private static final String BEHIND = "-REPLICABEHIND ";

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection writer = rig.connect();
  private final ShardRig.Connection reader = rig.connect();

  @BeforeEach
  void connectToASyncedReplica() {
    CopyReplication idle =
        (CopyReplication)
            Proxy.newProxyInstance(
                CopyReplication.class.getClassLoader(),
                new Class<?>[] {CopyReplication.class},
                (_, method, _) ->
                    switch (method.getName()) {
                      case "dataEpoch", "appliedOffset" -> 1L;
                      case "isCatchingUp" -> false;
                      default -> null;
                    });
    CopyRoleController control =
        new CopyRoleController(
            new Endpoint("b", 2), "shard-0", "b", 1, "run", 3, new HeartbeatResponder(), idle);
    List<CopyLocation> copies =
        Stream.of("a", "b")
            .map(node -> new CopyLocation(node, new Endpoint(node, 1), new Endpoint(node, 2), ""))
            .toList();
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 1, "a", 7, copies);
    control.onTopology(new Topology(new TopologyVersion(1, 1), List.of(shard)), 0);
    control.onSynced();
    rig.replication.history().epoch(1);
    rig.keyspace.expiryPolicy(ExpiryPolicy.HIDE);
    ReplicaReadCommands.register(rig.copy, control, rig.replication);
    assertThat(reader.send("VEDETTE READER shard-0 1")).startsWith(":");
  }

  @Test
  void theMasterDecidesWhetherAKeyHasExpired() {
    writer.send("SELECT 3");
    reader.send("SELECT 3");
    writer.send("SET k v PX 100");
    assertThat(reader.send("GET k")).isEqualTo("$1 v");
    rig.nowMs += 100;
    assertThat(reader.send("GET k")).startsWith(BEHIND);
    assertThat(reader.send("MGET missing k")).startsWith(BEHIND);
    assertThat(reader.send("GET missing")).isEqualTo("$-1");
  }

  @Test
  void theMasterDecidesWhetherAHashFieldHasExpired() {
    writer.send("HSET h f v other v");
    writer.send("HPEXPIRE h 100 FIELDS 1 f");
    writer.send("HPEXPIRE h 200 FIELDS 1 f");
    rig.nowMs += 100;
    assertThat(reader.send("HGET h f")).isEqualTo("$1 v");
    rig.nowMs += 100;
    assertThat(reader.send("HGET h f")).startsWith(BEHIND);
  }

  @Test
  void aClientPauseDoesNotLiftTheRequiredOffset() {
    reader.send("VEDETTE AFTER 1000000");
    writer.send("CLIENT PAUSE 100 ALL");
    assertThat(reader.send("GET k")).startsWith(BEHIND);
  }

  @Test
  void aRequiredOffsetAppliesUntilItIsReplaced() {
    reader.send("VEDETTE AFTER 1000000");
    assertThat(reader.send("GET k")).startsWith(BEHIND);
    assertThat(reader.send("GET k")).startsWith(BEHIND);
    reader.send("VEDETTE AFTER 0");
    assertThat(reader.send("GET k")).isEqualTo("$-1");
  }
}
