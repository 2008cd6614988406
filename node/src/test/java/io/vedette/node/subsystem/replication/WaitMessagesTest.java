package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.WaitMessage.AwaitOffset;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what can happen while the request or the result of a WAIT is in the shard's mailbox. */
class WaitMessagesTest {
  private static final long REPLICA = 77;
  private static final String GETACK = "*3 $8 REPLCONF $6 GETACK $1 *";

  private enum Queued {
    REQUEST,
    RESULT
  }

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();
  private boolean hasLease = true;

  @BeforeEach
  void connectAReplicaAndWrite() {
    rig.holdsWaitMessages = true;
    rig.replication.ackGate().requireLease(() -> hasLease);
    String history = rig.replication.history().id();
    rig.replication.requests().psync(REPLICA, "host", ShardRig.unread(), history, 1, rig.nowMs);
    client.send("SET a 1");
  }

  private void waitUntil(Queued queued) {
    assertThat(client.send("WAIT 1 500")).isEmpty();
    assertThat(rig.heldWaitMessages).singleElement().isInstanceOf(AwaitOffset.class);
    if (queued == Queued.RESULT) {
      rig.deliverWaitMessage();
      acknowledge();
      assertThat(rig.heldWaitMessages).singleElement().isInstanceOf(WaitResult.class);
      assertThat(client.take()).isEmpty();
    }
  }

  private void acknowledge() {
    rig.replication.on(new ReplicaAck(REPLICA, rig.log.offset(), -1), rig.nowMs);
  }

  private String deliverAll() {
    for (int i = 0; i < 10 && !rig.heldWaitMessages.isEmpty(); i++) {
      rig.deliverWaitMessage();
    }
    assertThat(rig.heldWaitMessages).isEmpty();
    return client.take();
  }

  private void tickAfter(long ms) {
    rig.nowMs += ms;
    rig.replication.tick(rig.nowMs);
  }

  @Test
  void aMetWaitSendsNoMessage() {
    acknowledge();
    assertThat(client.send("WAIT 1 0")).isEqualTo(":1");
    assertThat(rig.heldWaitMessages).isEmpty();
  }

  @Test
  void getAckLeavesWithTheBatchAndOnlyOnce() {
    long offset = rig.log.offset();
    waitUntil(Queued.REQUEST);
    rig.replication.afterBatch();
    assertThat(rig.logged(offset)).isEqualTo(GETACK);
    deliverAll();
    rig.replication.afterBatch();
    assertThat(rig.logged(offset)).isEqualTo(GETACK);
  }

  @Test
  void anAcknowledgmentThatOvertakesTheRequestCounts() {
    waitUntil(Queued.REQUEST);
    acknowledge();
    assertThat(deliverAll()).isEqualTo(":1");
  }

  @Test
  void aResultKeepsItsCountsWhenTheReplicaDisconnects() {
    waitUntil(Queued.RESULT);
    rig.replication.disconnected(REPLICA);
    assertThat(deliverAll()).isEqualTo(":1");
  }

  @ParameterizedTest
  @EnumSource
  void aDemotionRepliesBeforeItsTurnEndsAndOnlyOnce(Queued queued) {
    waitUntil(queued);
    hasLease = false;
    rig.replication.follow(new Endpoint("master", 7000), 0, rig.nowMs);
    assertThat(client.take()).startsWith("-UNBLOCKED force unblock");
    rig.replication.becomeMaster(0);
    assertThat(client.send("WAIT 1 0")).isEmpty();
    assertThat(deliverAll()).isEmpty();
  }

  @Test
  void aWaitThatWasMetBeforeADemotionKeepsItsResult() {
    waitUntil(Queued.RESULT);
    rig.replication.follow(new Endpoint("master", 7000), 0, rig.nowMs);
    assertThat(client.take()).isEqualTo(":1");
  }

  @Test
  void aRequestFromAnotherRoleOrHistoryEnds() {
    List<WaitResult.Outcome> outcomes = new ArrayList<>();
    rig.replication.waits().register(WaiterId.Owner.PROXY, it -> outcomes.add(it.outcome()));
    rig.replication.follow(new Endpoint("master", 7000), 0, rig.nowMs);
    WaiterId waiter = WaiterId.withoutSession(WaiterId.Owner.PROXY, 1);
    rig.replication
        .waits()
        .send(
            OffsetWait.withTimeout(
                waiter, rig.log.offset(), new OffsetCondition.Applied(1), 0, rig.nowMs));
    rig.replication.becomeMaster(0);
    deliverAll();
    assertThat(outcomes).containsExactly(WaitResult.Outcome.DEMOTED);
  }

  @Test
  void aNewEpochOfTheSameMasterKeepsTheRequest() {
    waitUntil(Queued.REQUEST);
    rig.replication.becomeMaster(7);
    assertThat(deliverAll()).isEmpty();
    tickAfter(500);
    assertThat(deliverAll()).isEqualTo(":0");
  }

  @ParameterizedTest
  @EnumSource
  void aCanceledWaitDoesNotAnswerTheClientsNextWait(Queued queued) {
    waitUntil(queued);
    assertThat(rig.connect().send("CLIENT UNBLOCK " + client.client.session().id() + " ERROR"))
        .isEqualTo(":1");
    assertThat(client.take()).startsWith("-UNBLOCKED client unblocked");
    assertThat(client.send("WAIT 2 0")).isEmpty();
    acknowledge();
    assertThat(deliverAll()).isEmpty();
  }

  @Test
  void aDisconnectCancelsAQueuedRequest() {
    waitUntil(Queued.REQUEST);
    client.close();
    deliverAll();
    acknowledge();
    assertThat(rig.heldWaitMessages).isEmpty();
  }

  @Test
  void aMetResultWaitsUntilTheLeaseReturns() {
    waitUntil(Queued.RESULT);
    hasLease = false;
    assertThat(deliverAll()).isEmpty();
    tickAfter(100);
    assertThat(deliverAll()).isEmpty();
    hasLease = true;
    rig.replication.waits().recheckLease(rig.nowMs);
    assertThat(deliverAll()).isEqualTo(":1");
  }

  @Test
  void aWaitTimesOutWithoutALease() {
    waitUntil(Queued.RESULT);
    hasLease = false;
    deliverAll();
    tickAfter(500);
    assertThat(deliverAll()).as("acknowledged under the lease").isEqualTo(":1");
  }
}
