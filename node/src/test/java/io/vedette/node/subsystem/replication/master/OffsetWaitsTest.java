package io.vedette.node.subsystem.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetCondition.Applied;
import io.vedette.node.engine.wait.OffsetCondition.Fsynced;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.engine.wait.WaiterId.Owner;
import io.vedette.node.engine.wait.Waits;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OffsetWaitsTest {
  private static final long REPLICA = 77;
  private static final int GETACK_BYTES = CommandText.of("REPLCONF", "GETACK", "*").length;
  private static final int GETACK_FSYNC_BYTES =
      CommandText.of("REPLCONF", "GETACK", "FSYNC").length;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final Waits waits = rig.replication.waits();
  private final List<String> results = new ArrayList<>();
  private long offset;

  @BeforeEach
  void connectAReplicaAndWrite() {
    waits.register(
        Owner.SLOT_FENCE,
        result -> results.add(result.request().waiter().number() + " " + result.outcome()));
    String history = rig.replication.history().id();
    rig.replication.requests().psync(REPLICA, "host", ShardRig.unread(), history, 1, rig.nowMs);
    rig.connect().send("SET a 1");
    offset = rig.log.offset();
  }

  private static WaiterId waiter(long number) {
    return WaiterId.withoutSession(Owner.SLOT_FENCE, number);
  }

  private void await(long number, long at, OffsetCondition condition, long timeoutMs) {
    waits.await(
        OffsetWait.withTimeout(waiter(number), at, condition, timeoutMs, rig.nowMs), rig.nowMs);
  }

  private void acknowledge(long applied, long fsynced) {
    rig.replication.on(new ReplicaAck(REPLICA, applied, fsynced), rig.nowMs);
  }

  private void tickAfter(long ms) {
    rig.nowMs += ms;
    rig.replication.tick(rig.nowMs);
  }

  /** Ends a batch, and returns the size of the acknowledgment requests that this appends. */
  private long requestedBytes() {
    long before = rig.log.offset();
    rig.replication.afterBatch();
    return rig.log.offset() - before;
  }

  @Test
  void aWaitEndsWhenItsConditionIsMetOrItsDeadlinePasses() {
    await(1, offset, new Applied(1), 0);
    await(2, offset - 1, new Applied(1), 500);
    await(3, offset - 1, new Applied(2), 300);
    await(4, offset - 1, new Fsynced(0, 1), 0);
    acknowledge(offset - 1, -1);
    assertThat(results).containsExactly("2 MET");
    tickAfter(300);
    acknowledge(offset, offset);
    assertThat(results).containsExactly("2 MET", "3 TIMED_OUT", "1 MET", "4 MET");
    await(5, offset, new Applied(1), 0);
    assertThat(results).endsWith("5 MET");
  }

  @Test
  void theWaitsOfABatchShareOneRequest() {
    await(1, offset, new Applied(1), 0);
    await(2, offset, new Applied(1), 0);
    assertThat(requestedBytes()).isEqualTo(GETACK_BYTES);
    assertThat(requestedBytes()).isZero();
    await(3, offset, new Applied(1), 0);
    assertThat(requestedBytes()).as("before the first is answered").isEqualTo(GETACK_BYTES);
  }

  @Test
  void onlyOneFsyncRequestIsOpenAtATime() {
    await(1, offset, new Fsynced(1, 0), 0);
    assertThat(requestedBytes()).as("for a local fsync").isZero();
    await(2, offset, new Fsynced(0, 1), 0);
    assertThat(requestedBytes()).isEqualTo(GETACK_FSYNC_BYTES);
    await(3, offset, new Fsynced(0, 1), 0);
    acknowledge(offset - 1, -1);
    assertThat(requestedBytes()).isZero();
    acknowledge(offset, -1);
    assertThat(requestedBytes()).isEqualTo(GETACK_FSYNC_BYTES);
  }

  @Test
  void anUnansweredRequestIsRepeatedWhileAWaitNeedsIt() {
    await(1, offset, new Fsynced(0, 1), 0);
    await(2, offset, new Fsynced(1, 0), 0);
    requestedBytes();
    tickAfter(0);
    tickAfter(AckRequests.REPEAT_MS - 1);
    assertThat(requestedBytes()).isZero();
    tickAfter(1);
    assertThat(requestedBytes()).isEqualTo(GETACK_FSYNC_BYTES);
    waits.cancel(waiter(1)::equals);
    tickAfter(0);
    tickAfter(AckRequests.REPEAT_MS);
    assertThat(requestedBytes()).isZero();
  }

  @Test
  void aLazyWaitSendsGetAckOnlyWhenItsOwnerRepeatsRequests() {
    waits.await(
        new OffsetWait(waiter(1), offset, new Applied(1), OffsetWait.NO_DEADLINE, true), rig.nowMs);
    waits.repeatRequests(Owner.TRANSACTION);
    assertThat(requestedBytes()).isZero();
    waits.repeatRequests(Owner.SLOT_FENCE);
    assertThat(requestedBytes()).isEqualTo(GETACK_BYTES);
  }

  @Test
  void disablingTheAofEndsOnlyLocalFsyncWaitsAndDemotionEndsAll() {
    await(1, offset, new Fsynced(0, 1), 0);
    await(2, offset, new Fsynced(1, 1), 0);
    rig.replication.onAofDisabled();
    rig.replication.follow(new Endpoint("master", 7000), 0, rig.nowMs);
    assertThat(results).containsExactly("2 AOF_DISABLED", "1 DEMOTED");
  }

  @Test
  void aWaitCancelledByAnEarlierWaitsCallbackGetsNoResult() {
    waits.register(Owner.TRANSACTION, _ -> waits.cancel(waiter(1)::equals));
    WaiterId first = WaiterId.withoutSession(Owner.TRANSACTION, 0);
    waits.await(OffsetWait.withTimeout(first, offset, new Applied(1), 0, rig.nowMs), rig.nowMs);
    await(1, offset, new Applied(1), 0);
    await(2, offset, new Applied(1), 0);
    acknowledge(offset, -1);
    assertThat(results).containsExactly("2 MET");
  }
}
