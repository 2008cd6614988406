package io.vedette.node.subsystem.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.stats.InfoText;
import io.vedette.node.subsystem.replication.ReplicationInfo;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaLinkDown;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.client.OutputBufferLimit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the shard's view of connections that have become replicas. */
class ReplicaConnectionTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private ShardRig.Connection operator;
  private ShardRig.Connection replica;

  @BeforeEach
  void connect() {
    operator = rig.connect();
    replica = rig.connect();
    replica.send("PSYNC ? -1");
  }

  @Test
  void clientListShowsAReplicaWithTypeReplica() {
    assertThat(operator.send("CLIENT LIST TYPE replica")).contains("id=2 ", " flags=S ");
    assertThat(operator.send("CLIENT LIST TYPE normal")).contains("id=1 ").doesNotContain("id=2 ");
  }

  @Test
  void infoListsAnIpv6ReplicaWithoutBrackets() {
    rig.connectFrom("[::1]").send("PSYNC ? -1");
    InfoText info = new InfoText();
    ReplicationInfo.report(info, rig.replication, rig.nowMs);
    assertThat(info.toString()).contains("slave1:ip=::1,port=");
  }

  @Test
  void killingNormalClientsSparesReplicas() {
    ShardRig.Connection other = rig.connect();
    assertThat(operator.send("CLIENT KILL TYPE normal")).isEqualTo(":1");
    assertThat(other.isClosed()).isTrue();
    assertThat(replica.isClosed()).isFalse();
  }

  @Test
  void replicasCanBeKilled() {
    assertThat(operator.send("CLIENT KILL TYPE slave")).isEqualTo(":1");
    assertThat(replica.isClosed()).isTrue();
  }

  @Test
  void aReplicaBehindOneTransactionAboveItsOutputLimitGetsAFullResync() {
    rig.log.resizeBacklog(1);
    rig.replication.settings().outputLimit = new OutputBufferLimit(1 << 20, 0, 0);
    continueReplica();
    long offset = rig.log.offset();
    operator.send("EVAL \"for i=1,20000 do redis.call('rpush','l',('x'):rep(1000)) end\" 0");
    operator.send("CLIENT KILL TYPE replica");
    long firstOffset = rig.log.firstOffset();
    assertThat(rig.log.offset() - firstOffset).isGreaterThan(4 << 20);

    rig.connect()
        .send(
            "PSYNC " + rig.replication.history().id() + " " + (Math.max(offset, firstOffset) + 1));

    assertThat(rig.replication.replicas().partialResyncs()).isOne();
    assertThat(rig.replication.replicas().refusedPartialResyncs()).isOne();
  }

  /** Connects a replica that is in sync, as session 3. */
  private void continueReplica() {
    rig.connect().send("PSYNC " + rig.replication.history().id() + " " + (rig.log.offset() + 1));
  }

  private void acknowledgeAll() {
    rig.inTurn(() -> rig.replication.on(new ReplicaAck(3, rig.log.offset(), -1), rig.nowMs));
  }

  @Test
  void anAcknowledgmentEndsAWait() {
    continueReplica();
    assertThat(operator.sendRaw("SET a 1\r\nWAIT 1 0\r\n")).isEqualTo("+OK");
    acknowledgeAll();
    assertThat(operator.take()).isEqualTo(":1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"killed", "link down", "new epoch", "new history", "timed out"})
  void anAcknowledgmentFromAClosedLinkConfirmsNothing(String cause) {
    continueReplica();
    acknowledgeAll();
    switch (cause) {
      case "killed" -> operator.send("CLIENT KILL ID 3");
      case "link down" -> rig.replication.on(new ReplicaLinkDown(3, "failure"), rig.nowMs);
      case "new epoch" -> rig.replication.becomeMaster(2);
      case "new history" -> {
        rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
        rig.replication.becomeMaster(0);
      }
      default -> rig.replication.tick(rig.nowMs + rig.replication.settings().timeoutMs + 1);
    }
    assertThat(operator.sendRaw("SET a 1\r\nWAIT 1 0\r\n")).isEqualTo("+OK");
    acknowledgeAll();
    assertThat(operator.take()).isEmpty();
  }

  @Test
  void aRefusedReplicaStaysANormalClient() {
    ShardRig.Connection refused = rig.connect();
    assertThat(refused.send("PSYNC ? x")).startsWith("-ERR");
    assertThat(operator.send("CLIENT LIST TYPE replica")).doesNotContain("id=3 ");
  }

  @Test
  void aReconnectingReplicaReplacesItsEarlierConnection() {
    ShardRig.Connection[] links = {operator, rig.connect()};
    for (ShardRig.Connection link : links) {
      assertThat(linkedSessions()).contains(2L).hasSize(link == operator ? 1 : 2);
      link.send("REPLCONF vedette-copy " + "a".repeat(40));
      link.send("PSYNC ? -1");
    }
    assertThat(linkedSessions()).containsExactly(2L, 3L);
  }

  private List<Long> linkedSessions() {
    return rig.replication.replicas().attached().stream().map(ReplicaProgress::sessionId).toList();
  }
}
