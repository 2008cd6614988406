package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.ProxySocket;
import org.junit.jupiter.api.Test;

class HeldCommandsTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @Test
  void aReadThatMayChangeDataWaitsWithTheWrites() {
    client.send("PFADD h a");
    rig.state.holdsWrites = true;
    assertThat(client.send("GET none")).isEqualTo("$-1");
    assertThat(client.send("PFCOUNT h")).isEmpty();
    rig.state.holdsWrites = false;
    assertThat(client.send("ECHO a")).isEqualTo(":1 $1 a");
    client.send("MULTI");
    rig.state.holdsWrites = true;
    client.send("PFCOUNT h");
    assertThat(client.send("EXEC")).isEmpty();
    rig.state.holdsWrites = false;
    assertThat(client.send("ECHO b")).isEqualTo("*1 :1 $1 b");
  }

  @Test
  void aScriptThatIsLoadedWhileWritesWaitIsReplicated() {
    rig.log.keepBacklog();
    long offset = rig.log.offset();
    rig.state.holdsWrites = true;
    assertThat(client.send("SCRIPT LOAD return(1)")).startsWith("$40");
    assertThat(rig.logged(offset)).contains("return(1)");
  }

  @Test
  void aMasterThatMustNotWriteServesReadsWithoutSideEffects() {
    client.send("PFADD h a");
    rig.state.publishRefusal = Refusal.parse("READONLY The lease of this master has expired.");
    rig.state.mayAcknowledge = false;
    long offset = rig.replication.offset();
    assertThat(client.send("PFCOUNT h")).isEqualTo(":1");
    assertThat(rig.replication.offset()).isEqualTo(offset);
    rig.state.publishRefusal = null;
    rig.state.mayAcknowledge = true;
    assertThat(client.send("PFCOUNT h")).isEqualTo(":1");
    assertThat(rig.replication.offset()).isGreaterThan(offset);
  }

  @Test
  void aForegroundSaveBlocksAllClients() {
    rig.state.holdsCommands = true;
    assertThat(client.send("ECHO a")).isEmpty();
    rig.state.holdsCommands = false;
    assertThat(client.send("ECHO b")).isEqualTo("$1 a $1 b");
  }

  @Test
  void writesAtAReplicaAreRefusedAtOnce() {
    rig.state.isReplica = true;
    rig.state.holdsCommands = true;
    rig.state.writeRefusal = Refusal.parse("READONLY You can't write against a read only replica.");
    assertThat(client.send("SET k v")).startsWith("-READONLY");
    assertThat(client.send("GET k")).isEmpty();
  }

  @Test
  void aReplicaIsStillServedUnlessItWrites() {
    client.client.session().kind(ClientKind.REPLICA);
    rig.state.holdsCommands = true;
    assertThat(client.send("ECHO a")).isEqualTo("$1 a");
    assertThat(client.send("SET k v")).isEmpty();
    assertThat(rig.keyspace.size()).isZero();
  }

  /** Returns a client blocked in BLMOVE whose destination has expired but is not deleted yet. */
  private ShardRig.Connection waitingForAnExpiredTarget() {
    ShardRig.Connection waiting = rig.connect();
    client.send("RPUSH dst old");
    client.send("PEXPIRE dst 10");
    waiting.send("BLMOVE src dst LEFT LEFT 0");
    rig.nowMs += 20;
    return waiting;
  }

  @Test
  void aBlockedClientIsNotServedDuringAPause() {
    ShardRig.Connection waiting = waitingForAnExpiredTarget();
    long offset = rig.replication.offset();
    client.sendRaw("MULTI\r\nRPUSH src a\r\nCLIENT PAUSE 1000 WRITE\r\nEXEC\r\n");
    rig.tick();
    assertThat(waiting.take()).isEmpty();
    rig.nowMs += 1000;
    rig.tick();
    assertThat(waiting.take()).isEqualTo("$1 a");
    assertThat(client.send("LRANGE dst 0 -1")).isEqualTo("*1 $1 a");
    assertThat(rig.logged(offset)).containsSubsequence("RPUSH", "DEL $3 dst", "LMOVE");
  }

  @Test
  void anUnblockedCommandDeletesExpiredKeys() {
    ShardRig.Connection waiting = waitingForAnExpiredTarget();
    long offset = rig.replication.offset();
    // The lease expires after the write was admitted.
    rig.state.publishRefusal = Refusal.parse("READONLY The lease of this master has expired.");
    client.send("RPUSH src a");
    assertThat(waiting.take()).isEqualTo("$1 a");
    assertThat(rig.logged(offset)).containsSubsequence("RPUSH", "DEL $3 dst", "LMOVE");
  }

  @Test
  void expiredKeysAreNotDeletedOnceWritesArePaused() {
    client.send("SET k 5 PX 10");
    rig.nowMs += 20;
    long offset = rig.replication.offset();
    assertThat(client.sendRaw("CLIENT PAUSE 1000 WRITE\r\nGET k\r\n")).isEqualTo("+OK $-1");
    assertThat(rig.replication.offset()).isEqualTo(offset);
    assertThat(client.sendRaw("CLIENT UNPAUSE\r\nINCR k\r\n")).isEqualTo("+OK :1");
    assertThat(rig.logged(offset)).contains("DEL $1 k").contains("INCR $1 k");
  }

  @Test
  void aReadOnlyScriptRunsWhileWritesArePaused() {
    client.send("SET k v");
    client.send("CLIENT PAUSE 1000 WRITE");
    assertThat(eval("#!lua flags=no-writes\nreturn redis.call('get', 'k')")).isEqualTo("$1 v");
    assertThat(eval("#!lua\nreturn redis.call('get', 'k')")).isEmpty();
  }

  private String eval(String script) {
    return client.sendRaw(
        "*3\r\n$4\r\nEVAL\r\n$" + script.length() + "\r\n" + script + "\r\n$1\r\n0\r\n");
  }

  @Test
  void aProxyRetriesPfcountAtTheMasterThatCanCacheTheEstimate() {
    client.send("PFADD h a");
    client.client.session().proxy(new ProxySocket("proxy"));
    rig.state.writeRefusal = Refusal.parse("READONLY This master is handing over.");
    assertThat(client.send("PFCOUNT h")).startsWith("-READONLY");
  }
}
