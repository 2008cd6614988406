package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.propagation.WriteStream.HoldReason;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.node.subsystem.replication.replica.ReplicaRole;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.topology.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitAofTest {
  private static final String NO_FILE =
      "-ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final Disk disk = new Disk();
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void register() {
    rig.replication.setDisk(disk);
  }

  @Test
  void asksForAnFsyncAndWaitsForIt() {
    client.send("SET a 1");
    assertThat(client.send("WAITAOF 1 0 0")).isEmpty();
    assertThat(disk.wanted).isEqualTo(rig.log.offset());
    disk.durable = rig.log.offset() - 1;
    rig.replication.onDurabilityChanged(rig.nowMs);
    assertThat(client.take()).isEmpty();
    disk.durable = rig.log.offset();
    rig.replication.onDurabilityChanged(rig.nowMs);
    assertThat(client.take()).isEqualTo("*2 :1 :0");
    assertThat(client.send("WAITAOF 1 0 0")).isEqualTo("*2 :1 :0");
  }

  @Test
  void aTimeoutReturnsBothCounts() {
    client.send("SET a 1");
    disk.durable = rig.log.offset();
    assertThat(client.send("WAITAOF 0 1 1000")).isEmpty();
    rig.nowMs += 999;
    rig.replication.tick(rig.nowMs);
    assertThat(client.take()).isEmpty();
    rig.nowMs += 1;
    rig.replication.tick(rig.nowMs);
    assertThat(client.take()).isEqualTo("*2 :1 :0");
  }

  @Test
  void requestsNoLocalFsyncIfNumlocalIsZero() {
    client.send("SET a 1");
    assertThat(client.send("WAITAOF 0 1 0")).isEmpty();
    assertThat(disk.wanted).isZero();
  }

  @Test
  void allWaitersShareOneTimer() {
    client.send("SET a 1");
    rig.asked.clear();
    for (int i = 0; i < 3; i++) {
      ShardRig.Connection other = i == 0 ? client : rig.connect();
      assertThat(other.send("WAITAOF 0 1 1000")).isEmpty();
      rig.nowMs += 10;
    }
    assertThat(rig.asked)
        .containsOnlyOnce("schedule[1000, INSTANCE]")
        .doesNotContain("schedule[990, INSTANCE]");
    rig.nowMs += 970;
    rig.replication.on(ReplicationMessage.WaitTimedOut.INSTANCE, rig.nowMs);
    assertThat(client.take()).isEqualTo("*2 :0 :0");
    assertThat(rig.asked).as("for the next").contains("schedule[10, INSTANCE]");
  }

  @Test
  void aReplicaReportsEveryFsyncUpToTheRequestedOffset() {
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    ReplicaRole following = rig.replication.replicaRole();
    following.onLink(
        new LinkEvent.Continued(1, null, new LinkEvent.Origin(MasterEpoch.NONE, List.of(), -1)),
        rig.nowMs);
    getAckFsync(following);
    getAckFsync(following);
    long asked = rig.log.offset();
    rig.asked.clear();
    disk.durable = asked / 2;
    rig.replication.onDurabilityChanged(rig.nowMs);
    disk.durable = asked;
    rig.replication.onDurabilityChanged(rig.nowMs);
    rig.replication.onDurabilityChanged(rig.nowMs);
    assertThat(rig.asked)
        .containsExactly(
            "acknowledgeToMaster[" + asked + ", " + asked / 2 + "]",
            "acknowledgeToMaster[" + asked + ", " + asked + "]");
  }

  /** After a full resync, the replica replaces its append-only file. */
  @Test
  void aReplicaAnswersAnFsyncRequestOnceItsNewFileIsDurable() {
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    ReplicaRole following = rig.replication.replicaRole();
    following.onLink(
        new LinkEvent.Continued(1, null, new LinkEvent.Origin(MasterEpoch.NONE, List.of(), -1)),
        rig.nowMs);
    disk.isReplacing = true;
    getAckFsync(following);
    rig.replication.onDurabilityChanged(rig.nowMs);
    long asked = rig.log.offset();
    assertThat(disk.wanted).isEqualTo(asked);
    rig.asked.clear();
    disk.isReplacing = false;
    disk.durable = asked;
    rig.replication.onDurabilityChanged(rig.nowMs);
    assertThat(rig.asked).containsExactly("acknowledgeToMaster[" + asked + ", " + asked + "]");
  }

  private void getAckFsync(ReplicaRole following) {
    CommandBatch batch = new CommandBatch();
    byte[] text =
        "*3\r\n$8\r\nREPLCONF\r\n$6\r\nGETACK\r\n$5\r\nFSYNC\r\n"
            .getBytes(StandardCharsets.US_ASCII);
    batch.append(text, 0, text.length);
    try {
      new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new AssertionError(e);
    }
    following.onLink(new LinkEvent.Stream(1, batch), rig.nowMs);
  }

  @Test
  void aReplicaMayRetractItsFsyncedOffset() {
    ReplicaProgress replica = new ReplicaProgress(1, "127.0.0.1", 0);
    replica.startPartialResync(rig.log.read(0), 0);
    replica.acknowledged(new ReplicaAck(1, 90, 80), 100, 1);
    assertThat(replica.fsyncedOffset()).isEqualTo(80);
    replica.acknowledged(new ReplicaAck(1, 95, 200), 100, 2);
    assertThat(replica.fsyncedOffset()).as("not beyond the log").isEqualTo(100);
    replica.acknowledged(new ReplicaAck(1, 95, -1), 100, 3);
    assertThat(replica.fsyncedOffset()).isEqualTo(ReplicaProgress.UNKNOWN);
    assertThat(replica.appliedOffset()).isEqualTo(95);
  }

  @Test
  void doesNotBlockInATransaction() {
    client.send("MULTI");
    client.send("SET a 1");
    client.send("WAITAOF 1 1 0");
    assertThat(client.send("EXEC")).isEqualTo("*2 +OK *2 :0 :0");
  }

  @Test
  void numLocalFailsIfTheAofIsDisabled() {
    client.send("SET a 1");
    assertThat(client.send("WAITAOF 1 0 0")).isEmpty();
    disk.enabled = false;
    rig.replication.onAofDisabled();
    assertThat(client.take()).isEqualTo(NO_FILE);
    assertThat(client.send("WAITAOF 1 0 0")).isEqualTo(NO_FILE);
    assertThat(client.send("WAITAOF 0 0 0")).isEqualTo("*2 :0 :0");
  }

  @Test
  void disablingTheAofEndsAQueuedRequest() {
    rig.holdsWaitMessages = true;
    client.send("SET a 1");
    client.send("WAITAOF 1 0 0");
    disk.enabled = false;
    rig.replication.onAofDisabled();
    rig.deliverWaitMessage();
    rig.deliverWaitMessage();
    assertThat(client.take()).isEqualTo(NO_FILE);
  }

  @Test
  void aQueuedResultOmitsTheLocalFsyncOnceTheLeaseIsLost() {
    client.send("SET a 1");
    disk.durable = rig.log.offset();
    client.send("WAITAOF 1 1 100");
    rig.holdsWaitMessages = true;
    rig.replication.tick(rig.nowMs += 100);
    rig.replication.ackGate().requireLease(() -> false);
    rig.deliverWaitMessage();
    assertThat(client.take()).isEqualTo("*2 :0 :0");
  }

  @Test
  void demotionUnblocksWaitersAndAReplicaRejectsWaitAof() {
    client.send("SET a 1");
    assertThat(client.send("WAITAOF 1 0 0")).isEmpty();
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    assertThat(client.take()).startsWith("-UNBLOCKED force unblock from blocking operation");
    assertThat(client.send("WAITAOF 0 0 0"))
        .isEqualTo(
            "-ERR WAITAOF cannot be used with replica instances. Please also note that writes to"
                + " replicas are just local and are not propagated.");
  }

  @Test
  void aReplicaWhoseDiskIsSlowReadsNoFurther() {
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    disk.held = true;
    rig.replication.tick(rig.nowMs);
    rig.replication.tick(rig.nowMs);
    disk.held = false;
    rig.replication.tick(rig.nowMs);
    assertThat(rig.asked)
        .filteredOn(call -> call.startsWith("readFromMaster"))
        .containsExactly("readFromMaster[false]", "readFromMaster[true]");
  }

  @Test
  void aPausedStreamResumesOnlyOnceTheDiskHasCaughtUpToo() {
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    rig.replication.holdStream(HoldReason.PAUSED_SCRIPT, true);
    rig.replication.holdStream(HoldReason.PAUSED_SCRIPT, true);
    disk.held = true;
    rig.replication.tick(rig.nowMs);
    rig.replication.holdStream(HoldReason.PAUSED_SCRIPT, false);
    assertThat(rig.asked).contains("readFromMaster[false]").doesNotContain("readFromMaster[true]");
    disk.held = false;
    rig.replication.tick(rig.nowMs);
    assertThat(rig.asked).endsWith("readFromMaster[true]");
  }

  @Test
  void refusesWrongNumbersAsRedisDoes() {
    assertThat(client.send("WAITAOF 2 0 0"))
        .isEqualTo("-ERR value is out of range, value must between 0 and 1");
    assertThat(client.send("WAITAOF x 0 0"))
        .isEqualTo("-ERR value is not an integer or out of range");
    assertThat(client.send("WAITAOF 1 x 0"))
        .isEqualTo("-ERR value is out of range, must be positive");
    assertThat(client.send("WAITAOF 1 0 x"))
        .isEqualTo("-ERR timeout is not an integer or out of range");
    assertThat(client.send("WAITAOF 1 0 -1")).isEqualTo("-ERR timeout is negative");
    assertThat(client.send("WAITAOF 1 0 9223372036854775807"))
        .isEqualTo("-ERR timeout is out of range");
    assertThat(client.send("WAITAOF 1 0"))
        .isEqualTo("-ERR wrong number of arguments for 'waitaof' command");
  }

  private static final class Disk implements Durability {
    boolean enabled = true;
    long durable = -1;
    long wanted;
    boolean held;
    boolean isReplacing;

    @Override
    public boolean isEnabled() {
      return enabled;
    }

    @Override
    public Refusal writeRefusal() {
      return null;
    }

    @Override
    public long unwrittenBytes() {
      return 0;
    }

    @Override
    public long durableOffset() {
      return durable;
    }

    @Override
    public boolean canSync() {
      return enabled && !isReplacing;
    }

    @Override
    public boolean pausesReplication() {
      return held;
    }

    @Override
    public void requestSync(long offset) {
      wanted = offset;
    }

    @Override
    public void historyChanged() {
      // Nothing is written here.
    }

    @Override
    public void historyReplaced() {
      // Nothing is written here.
    }
  }
}
