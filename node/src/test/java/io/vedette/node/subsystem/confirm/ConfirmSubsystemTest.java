package io.vedette.node.subsystem.confirm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.metrics.CopyStatsSnapshot;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import io.vedette.store.command.ProxySocket;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConfirmSubsystemTest {
  private static final String LOST = "-UNKNOWN The command was executed, but ";

  private static final long TICK_MS = 100;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();
  private final ShardRig.Connection other = rig.connect();
  private final Replica first = new Replica(101);
  private final Replica second = new Replica(102);

  @Test
  void aWriteIsAcknowledgedWhenAReplicaHasIt() throws Exception {
    confirm("replica");
    assertThat(client.send("SET k a")).isEmpty();
    assertThat(client.send("PING")).as("behind it").isEmpty();
    long written = rig.log.offset();
    first.has(written - 1);
    assertThat(client.take()).isEmpty();
    first.has(written);
    assertThat(client.take()).isEqualTo("+OK +PONG");
    assertThat(client.send("GET k")).isEqualTo("$1 a");
  }

  @Test
  void oneReplicaAckConfirmsAllEarlierWrites() throws Exception {
    confirm("replica");
    client.send("SET k a");
    other.send("SET l b");
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
    assertThat(other.take()).isEqualTo("+OK");
  }

  @Test
  void onlyReadsOfUnconfirmedKeysWait() throws Exception {
    client.send("SET k a");
    client.send("SET l b");
    confirm("replica");
    client.send("SET k c");
    assertThat(other.send("GET l")).isEqualTo("$1 b");
    assertThat(other.send("GET k")).isEmpty();
    first.has(rig.log.offset());
    assertThat(other.take()).isEqualTo("$1 c");
    client.send("SET k d");
    assertThat(rig.connect().send("SETNX k e")).as("says that there is one").isEmpty();
  }

  @Test
  void aReadOfAllKeysWaitsForAllWrites() throws Exception {
    client.send("MSET k a l b");
    confirm("replica");
    client.send("SET k c");
    assertThat(other.send("MGET l m")).isEqualTo("*2 $1 b $-1");
    assertThat(other.send("MGET l k")).isEmpty();
    ShardRig.Connection third = rig.connect();
    assertThat(third.send("DBSIZE")).isEmpty();
    first.has(rig.log.offset());
    assertThat(third.take()).isEqualTo(":2");
    assertThat(third.send("DBSIZE")).isEqualTo(":2");
  }

  @Test
  void readsOnANewMasterWaitUntilItsDataIsReplicated() throws Exception {
    client.send("SET k a");
    confirm("replica");
    rig.confirm.onAppointed();
    assertThat(client.send("GET k")).isEmpty();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("$1 a");
    assertThat(client.send("GET k")).as("nothing new").isEqualTo("$1 a");
  }

  @Test
  void aNewMasterConfirmsItsDataBeforeTheFirstRead() throws Exception {
    client.send("SET k a");
    vote(voters("master", "101"));
    confirm("in-sync");
    rig.confirm.onAppointed();
    first.has(rig.log.offset());
    client.send("PING");
    first.leave();
    assertThat(client.send("GET k")).isEqualTo("$1 a");
  }

  @Test
  void readsDoNotWaitWhenConfirmReadsIsOff() throws Exception {
    rig.config.change(List.of("confirm-reads", "no"), false);
    confirm("replica");
    client.send("SET k a");
    assertThat(other.send("GET k")).isEqualTo("$1 a");
    assertThat(client.take()).isEmpty();
  }

  @Test
  void everyPipelinedReplyBecomesAnErrorOnTimeout() throws Exception {
    confirm("replica");
    client.sendRaw("SET k a\r\nMULTI\r\nGET k\r\nEXEC\r\n");
    after(999);
    assertThat(client.take()).isEmpty();
    after(1);
    assertThat(client.take().split(LOST, -1)).as("replies").hasSize(5);
    first.has(rig.log.offset());
    assertThat(client.take()).isEmpty();
    assertThat(client.send("GET k")).isEqualTo("$1 a");
  }

  @Test
  void aStallDoesNotCountTowardTheTimeout() throws Exception {
    confirm("replica");
    client.send("SET k a");
    rig.nowMs += 5_000;
    rig.tick();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
  }

  @Test
  void aWriteThatCannotBeConfirmedIsNotExecuted() throws Exception {
    confirm("majority");
    ConfirmSubsystem part = rig.confirm;
    rig.state.writeRefusal = part.writeRefusal(null);
    assertThat(client.send("SET k a")).startsWith("-MISCONF confirm-writes is 'majority', but");
    vote(fiveVoters());
    second.leave();
    after(100);
    after(1_000);
    rig.state.writeRefusal = part.writeRefusal(null);
    assertThat(client.send("SET k a")).isEqualTo("-NOREPLICAS Not enough good replicas to write.");
    assertThat(client.send("EXISTS k")).isEqualTo(":0");
  }

  @Test
  void inSyncRefusesWritesWhileConnectedReplicasAreSilent() throws Exception {
    vote(fiveVoters());
    confirm("in-sync");
    after(10_000);
    passInSilence(14_500);
    assertThat(rig.confirm.writeRefusal(null)).as("the write that asks for an exclusion").isNull();
    client.send("SET k a");
    passInSilence(12_500);
    assertThat(rig.confirm.writeRefusal(null).reply()).startsWith("NOREPLICAS");
    after(TICK_MS);
    assertThat(rig.confirm.writeRefusal(null)).isNull();
  }

  private void passInSilence(long durationMs) {
    for (long silentMs = 0; silentMs < durationMs; silentMs += TICK_MS) {
      rig.nowMs += TICK_MS;
      rig.tick();
    }
  }

  @Test
  void aMajorityIsMoreThanHalfOfAllCopies() throws Exception {
    confirm("majority");
    vote(fiveVoters());
    client.send("SET k a");
    first.has(rig.log.offset());
    assertThat(client.take()).isEmpty();
    second.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
  }

  @Test
  void disablingConfirmationReleasesWaitingClients() throws Exception {
    confirm("replica");
    client.send("SET k a");
    confirm("no");
    assertThat(client.take()).isEqualTo("+OK");
    assertThat(client.send("SET k b")).isEqualTo("+OK");
  }

  @Test
  void waitingClientsAreNotifiedOfADemotion() throws Exception {
    confirm("replica");
    client.send("SET k a");
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    assertThat(client.take()).startsWith(LOST + "not confirmed before this copy stopped");
  }

  @Test
  void aMessageWaitsOnlyForTheWritesBeforeIt() throws Exception {
    confirm("replica");
    other.send("SUBSCRIBE news");
    rig.connect().send("SET k a");
    long written = rig.log.writtenOffset();
    assertThat(client.send("PUBLISH news one")).isEmpty();
    first.has(written - 1);
    assertThat(client.take() + other.take()).isEmpty();

    first.has(written);
    assertThat(client.take()).isEqualTo(":1");
    assertThat(other.take()).endsWith("one");
    assertThat(client.send("SPUBLISH news two")).isEqualTo(":0");
    assertThat(client.send("PUBLISH news three")).isEqualTo(":1");
    assertThat(other.take()).endsWith("three");

    assertThat(client.send("WAIT 1 0")).as("WAIT covers messages").isEmpty();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo(":1");
  }

  @Test
  void aMessageWaitsForTheRestOfItsTransaction() throws Exception {
    confirm("replica");
    other.send("SUBSCRIBE news");
    client.send("SET k a");
    first.has(rig.log.offset());
    client.sendRaw("MULTI\r\nPUBLISH news one\r\nSET k b\r\nEXEC\r\nPUBLISH news two\r\n");
    assertThat(other.take()).isEmpty();
    first.has(rig.log.offset());
    assertThat(other.take()).contains("one").endsWith("two");
  }

  @Test
  void subscribersSeeConfirmedWrites() throws Exception {
    confirm("replica");
    other.send("SUBSCRIBE news");
    rig.connect().send("SET k a");
    assertThat(client.send("PUBLISH news late")).isEmpty();
    after(1_000);
    assertThat(other.take()).isEmpty();
    client.take();
    client.send("PUBLISH news kept");
    assertThat(other.take()).isEmpty();
    first.has(rig.log.offset());
    assertThat(other.take())
        .isEqualTo("*3 $7 message $4 news $4 late *3 $7 message $4 news $4 kept");
    assertThat(client.take()).isEqualTo(":1");
  }

  @Test
  void aReplayedMessageWaitsForItsConfirmation() throws Exception {
    confirm("replica");
    Endpoint address = new Endpoint("127.0.0.1", 1);
    List<CopyLocation> copies = List.of(new CopyLocation("node", address, address));
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 2, "node", 1, copies);
    Topology promotion = new Topology(new TopologyVersion(2, 1), List.of(shard));
    rig.pubSubSubsystem.proxies().onTopology(promotion, shard.name(), OptionalLong.of(2), 1);
    rig.connect().send("SET k a");
    client.send("PUBLISH news early");
    other.client.session().proxy(new ProxySocket("proxy"));
    other.client.session().protocol(3);
    other.send("VEDETTE REPLAY BEGIN 1 7");
    other.send("SUBSCRIBE news");

    assertThat(other.send("VEDETTE REPLAY END 2 1")).isEqualTo(":1");
    rig.fireTimers();
    assertThat(other.take()).isEmpty();
    first.has(rig.log.offset());
    assertThat(other.take()).startsWith(">3 $7 message $4 news $5 early >4 $5 epoch :2 :2");
  }

  @Test
  void aConfirmedMessageIsDeliveredAfterTheLeaseHasExpired() throws Exception {
    confirm("replica");
    other.send("SUBSCRIBE news");
    rig.connect().send("SET k a");
    client.send("PUBLISH news kept");
    rig.state.mayAcknowledge = false;
    first.has(rig.log.offset());

    assertThat(other.take()).isEqualTo("*3 $7 message $4 news $4 kept");
    assertThat(other.isClosed()).isFalse();
    assertThat(client.isClosed()).as("a reply still needs the lease").isTrue();
  }

  @Test
  void aSubscriberIsDisconnectedIfItsMessageMayBeLost() throws Exception {
    confirm("replica");
    other.send("SUBSCRIBE news");
    rig.connect().send("SET k a");
    client.send("PUBLISH news lost");
    after(1_000);
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);

    assertThat(other.take()).doesNotContain("lost");
    assertThat(other.isClosed()).isTrue();
  }

  @Test
  void anInvalidationIsSentWhenItsWriteTimesOut() throws Exception {
    other.send("HELLO 3");
    other.send("CLIENT TRACKING ON");
    other.send("GET k");
    confirm("replica");
    client.send("SET k a");
    assertThat(other.take()).isEmpty();
    after(1_000);

    assertThat(other.take()).contains("invalidate");
  }

  @Test
  void aBlockedPopRepliesOnlyAfterItIsConfirmed() throws Exception {
    confirm("replica");
    other.send("BLPOP queue 0");
    assertThat(client.send("LPUSH queue a")).isEmpty();
    assertThat(other.take()).isEmpty();
    first.has(rig.log.offset());
    assertThat(other.take()).isEqualTo("*2 $5 queue $1 a");
    assertThat(client.take()).isEqualTo(":1");
  }

  @Test
  void aClientMayUseAStricterPolicyThanTheDatabase() throws Exception {
    assertThat(client.send("CLIENT CONFIRM")).isEqualTo("$7 default");
    assertThat(client.send("CLIENT CONFIRM Replica")).isEqualTo("+OK");
    assertThat(client.send("CLIENT CONFIRM")).isEqualTo("$7 replica");
    assertThat(client.send("SET k a")).isEmpty();
    assertThat(other.send("SET l b")).isEqualTo("+OK");
    assertThat(other.send("GET k")).as("as the database has it").isEqualTo("$1 a");
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
    other.send("SET l c");
    assertThat(client.send("GET l")).as("it acts on nothing that may be lost").isEmpty();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("$1 c");
    client.send("CLIENT CONFIRM default");
    assertThat(client.send("SET k d")).isEqualTo("+OK");
  }

  @Test
  void aClientMayUseAWeakerPolicyThanTheDatabase() throws Exception {
    confirm("replica");
    client.send("CLIENT CONFIRM no");
    assertThat(client.send("SET k a")).isEqualTo("+OK");
    assertThat(client.send("INCR n")).isEqualTo(":1");
    assertThat(client.send("EVAL \"return redis.call('incr', KEYS[1])\" 1 n")).isEqualTo(":2");
    other.send("SET l b");
    assertThat(client.send("GET l")).as("what others have not been told yet").isEmpty();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("$1 b");
  }

  @Test
  void aPolicyChangeDoesNotAffectEarlierPipelinedWrites() throws Exception {
    client.send("CLIENT CONFIRM replica");
    assertThat(client.sendRaw("SET k a\r\nCLIENT CONFIRM no\r\nSET k b\r\n")).isEmpty();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK +OK +OK");
    client.send("CLIENT CONFIRM replica");
    assertThat(client.sendRaw("SET k a\r\nRESET\r\n")).isEmpty();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK +RESET");
    assertThat(client.send("SET k b")).isEqualTo("+OK");
  }

  @Test
  void aPerUserPolicyAppliesUnlessTheConnectionOverridesIt() throws Exception {
    other.send("ACL SETUSER ledger on nopass ~* +@all");
    client.send("AUTH ledger x");
    assertThat(client.send("SET k a")).isEqualTo("+OK");
    users("ledger=replica cache=no");
    assertThat(client.send("SET k b")).as("though it is connected").isEmpty();
    assertThat(other.send("SET l b")).isEqualTo("+OK");
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
    client.send("CLIENT CONFIRM no");
    assertThat(client.send("SET k c")).as("the connection has the last word").isEqualTo("+OK");
  }

  @Test
  void aClientThatNeedsNoReplicasWritesWithoutThem() throws Exception {
    confirm("replica");
    client.send("CLIENT CONFIRM no");
    ConfirmSubsystem part = rig.confirm;
    first.leave();
    second.leave();
    after(1_100);
    assertThat(part.writeRefusal(other.client.session()).reply()).startsWith("NOREPLICAS");
    assertThat(part.writeRefusal(client.client.session())).isNull();
  }

  @Test
  void aReplicaAckReleasesTheClientsWhosePolicyItSatisfies() throws Exception {
    vote(fiveVoters());
    client.send("CLIENT CONFIRM majority");
    other.send("CLIENT CONFIRM replica");
    client.send("SET k a");
    other.send("SET l b");
    first.has(rig.log.offset());
    assertThat(client.take()).isEmpty();
    assertThat(other.take()).isEqualTo("+OK");
    second.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
  }

  @Test
  void usesTheFallbackPolicyAfterATimeoutUntilReplicasCatchUp() throws Exception {
    vote(fiveVoters());
    rig.config.change(List.of("confirm-fallback", "replica"), false);
    confirm("majority");
    client.send("SET k a");
    after(1_000);
    assertThat(client.take()).as("has the time for the weaker one, too").isEmpty();
    assertThat(fallbackIsActive()).isTrue();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
    client.send("SET k b");
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
    second.has(rig.log.offset());
    assertThat(fallbackIsActive()).isFalse();
    client.send("SET k c");
    first.has(rig.log.offset());
    assertThat(client.take()).as("as before").isEmpty();
    second.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
  }

  private boolean fallbackIsActive() {
    CopyStatsSnapshot stats = new CopyStatsSnapshot("");
    rig.confirm.reportStats(InfoSection.CLIENTS, stats);
    return stats.number("confirm_fallback_active") == 1;
  }

  @Test
  void aWriteFailsIfTheFallbackPolicyIsNotMetEither() throws Exception {
    rig.config.change(List.of("confirm-fallback", "disk"), false);
    confirm("replica");
    client.send("SET k a");
    after(1_000);
    assertThat(client.take()).startsWith(LOST);
  }

  @Test
  void anInvalidPolicyIsRejected() {
    assertThat(client.send("CLIENT CONFIRM all"))
        .isEqualTo(
            "-ERR CLIENT CONFIRM argument must be one of the following: default, no,"
                + " replica, majority, disk, majority-disk, in-sync");
    assertThatThrownBy(() -> users("ledger=all")).hasMessageContaining("'ledger': 'all' must be");
    assertThatThrownBy(() -> users("ledger")).hasMessageContaining("not of the form USER=POLICY");
    assertThatThrownBy(() -> users("a=no a=disk"))
        .hasMessageContaining("'a' is listed more than once");
  }

  private void users(String policies) throws Exception {
    rig.config.change(List.of("confirm-writes-users", policies), false);
  }

  @Test
  void aLearnerConfirmsNothing() throws Exception {
    confirm("majority");
    vote(voters("master", "101", "down"));
    client.send("SET k a");
    second.has(rig.log.offset());
    assertThat(client.take()).isEmpty();
    first.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
  }

  @Test
  void whileTheVotersChangeAWriteNeedsBothMajorities() throws Exception {
    confirm("majority");
    vote(voters("master", "101", "down").changingTo(Set.of("master", "102", "down")));
    client.send("SET k a");
    first.has(rig.log.offset());
    assertThat(client.take()).as("only the old majority").isEmpty();
    second.has(rig.log.offset());
    assertThat(client.take()).isEqualTo("+OK");
    client.send("SET k b");
    second.has(rig.log.offset());
    assertThat(client.take()).as("only the new majority").isEmpty();
    vote(voters("master", "102", "down"));
    assertThat(client.take()).isEqualTo("+OK");
  }

  private static Voters fiveVoters() {
    return voters("master", "101", "102", "down-1", "down-2");
  }

  private static Voters voters(String... nodes) {
    return new Voters(
        Stream.of(nodes).collect(Collectors.toMap(node -> node, _ -> Voters.ANY_PROCESS)),
        Set.of(),
        Set.of());
  }

  private void vote(Voters voters) {
    rig.replication.quorum().follow(voters);
    rig.confirm.onVotersChanged();
  }

  private void confirm(String policy) throws Exception {
    rig.config.change(List.of("confirm-writes", policy), false);
  }

  /** Advances the clock in ticks. Replicas stay connected but make no progress. */
  private void after(long ms) {
    for (long left = ms; left > 0; left -= TICK_MS) {
      rig.nowMs += Math.min(left, TICK_MS);
      first.has(0);
      second.has(0);
      rig.tick();
    }
  }

  /** A fake replica that acknowledges offsets. */
  private final class Replica {
    private final long id;

    Replica(long id) {
      this.id = id;
      List<String> name = List.of("capa", Replconf.nodeCapability(Long.toString(id)));
      rig.replication.requests().replconf(id, "127.0.0.1", ShardRig.unread(), name, rig.nowMs);
      rig.replication
          .requests()
          .psync(
              id,
              "127.0.0.1",
              ShardRig.unread(),
              rig.replication.history().id(),
              rig.log.offset() + 1,
              rig.nowMs);
    }

    void has(long offset) {
      rig.replication.on(new ReplicaAck(id, offset, -1), rig.nowMs);
    }

    void leave() {
      rig.replication.disconnected(id);
    }
  }
}
