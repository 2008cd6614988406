package io.vedette.node.subsystem.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.reply.RecordedReply;
import io.vedette.store.reply.ReplyTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExactlyOnceSubsystemTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO, "shard-0", null);
  private final ReplyTable table = rig.keyspace.replies();
  private final ShardRig.Connection proxy = connect();

  private ShardRig.Connection connect() {
    ShardRig.Connection connection = rig.connect();
    connection.client.session().proxy(new ProxySocket("proxy"));
    return connection;
  }

  private List<Long> recorded() {
    return table.get(7).replies().stream().map(RecordedReply::number).toList();
  }

  @Test
  void aWriteAndItsReplyShareOneBlockOfTheStream() {
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE NUMBER 0 1 11");
    long offset = rig.log.offset();
    proxy.send("INCR a");
    assertThat(rig.logged(offset)).matches("(?s).*MULTI.*INCR.*vedette-reply:.*:1.*EXEC\\s*");

    offset = rig.log.offset();
    proxy.send("EVAL \"redis.call('INCR','a') redis.call('INCR','b')\" 0");
    assertThat(rig.logged(offset))
        .containsOnlyOnce("MULTI")
        .containsOnlyOnce("EXEC")
        .matches("(?s).*MULTI.*INCR.*INCR.*vedette-reply:.*EXEC\\s*");
  }

  @Test
  void aCommandUnknownToOlderRedisIsReplicatedInASeparateTransaction() {
    proxy.send("HSET h f v");
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE NUMBER 0 1 111");
    long offset = rig.log.offset();
    proxy.send("INCR a\r\nHEXPIRE h 100 FIELDS 1 f\r\nINCR b");
    assertThat(rig.logged(offset)).matches("(?s).*INCR.*EXEC.*HPEXPIREAT.*EXEC.*INCR.*");
  }

  @Test
  void aCommandThatChangesNothingIsRecordedOnlyWithTheNextWrite() {
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE NUMBER 0 1 101");
    long offset = rig.log.offset();
    proxy.send("DEL a");
    proxy.send("GET a");
    assertThat(rig.log.offset()).isEqualTo(offset);
    proxy.send("SET a 1");
    assertThat(recorded()).containsExactly(1L, 2L);

    proxy.send("VEDETTE NUMBER 1 3 1");
    assertThat(recorded()).containsExactly(2L);
  }

  @Test
  void aNewGenerationFencesTheOldSocketAndReturnsItsReplies() {
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE NUMBER 0 1 11");
    proxy.send("INCR a");
    proxy.closesLate = true;
    ShardRig.Connection successor = connect();

    assertThat(successor.send("VEDETTE RESUME 7 3 1")).startsWith("*4 $1 1 $1 0 $1 1 $4 :1");
    proxy.send("INCR a");
    assertThat(successor.send("GET a")).isEqualTo("$1 1");
    assertThat(successor.send("VEDETTE RESUME 7 2 1")).startsWith("-ERR a later connection");
  }

  @Test
  void aSequenceExpiresOnlyAfterItsConnectionCloses() {
    proxy.send("VEDETTE RESUME 7 1 0");
    pass(2 * ExactlyOnceSubsystem.EXPIRY_MS);
    proxy.close();
    pass(ExactlyOnceSubsystem.EXPIRY_MS - 20_000);
    assertThat(table.ids()).containsExactly(7L);

    long offset = rig.log.offset();
    pass(40_000);
    assertThat(table.ids()).isEmpty();
    assertThat(rig.logged(offset)).contains("vedette-reply:X");
  }

  @Test
  void aSequenceExpiresAfterItsConnectionSwitchesToANewSequence() {
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE RESUME 8 1 0");
    pass(2 * ExactlyOnceSubsystem.EXPIRY_MS);
    assertThat(table.ids()).containsExactly(8L);
  }

  @Test
  void aRestrictedUserCannotUseASequence() {
    proxy.send("VEDETTE RESUME 7 1 0");
    rig.connect().send("ACL SETUSER ann on >pw ~ann:* +@all");
    ShardRig.Connection ann = connect();
    assertThat(ann.send("AUTH ann pw")).isEqualTo("+OK");
    assertThat(ann.send("VEDETTE RESUME 7 2 1")).startsWith("-NOPERM Only proxies");
    assertThat(ann.send("VEDETTE NUMBER 9 10 1")).startsWith("-ERR no write sequence");
    assertThat(proxy.isClosed()).isFalse();
  }

  @Test
  void aPushFramePrecedesTheErrorForAnUnconfirmedWrite() throws Exception {
    proxy.send("VEDETTE RESUME 7 1 0");
    rig.config.change(List.of("confirm-writes", "replica"), false);
    assertThat(proxy.send("SET a 1")).isEmpty();
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    assertThat(proxy.take()).startsWith(">1 $11 unconfirmed -UNKNOWN ");
  }

  private void pass(long durationMs) {
    for (long passedMs = 0; passedMs < durationMs; passedMs += 1000) {
      rig.nowMs += 1000;
      rig.tick();
    }
  }

  @Test
  void aBatchOfWritesSharesOneSmallRecord() {
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE NUMBER 0 1 " + "10".repeat(16));
    String set = "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n";
    long offset = rig.log.offset();
    proxy.sendRaw((set + "GET a\r\n").repeat(16));
    assertThat(rig.logged(offset)).containsOnlyOnce("vedette-reply:").containsOnlyOnce("EXEC");
    assertThat(rig.log.offset() - offset).isLessThan(16L * set.length() + 100);
    assertThat(recorded()).hasSize(16);
  }

  @Test
  void aBatchEndsBeforeAScriptAndBeforeABlockedClientIsServed() {
    rig.connect().send("BLPOP q 0");
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE NUMBER 0 1 111");
    long offset = rig.log.offset();
    proxy.sendRaw("RPUSH q 1\r\nINCR a\r\nEVAL \"redis.call('DECR','a')\" 0\r\n");
    assertThat(rig.logged(offset))
        .containsSubsequence(
            "RPUSH", "reply:", "EXEC", "LPOP", "INCR", "reply:", "EXEC", "DECR", "reply:", "EXEC");
  }

  @Test
  void aRepeatableScriptIsRecordedOnlyIfItWrites() {
    proxy.send("VEDETTE RESUME 7 1 0");
    proxy.send("VEDETTE NUMBER 0 1 111:-rr");
    proxy.send("EVAL \"return 1\" 0");
    proxy.send("EVAL \"return 2\" 0");
    proxy.send("EVAL \"redis.call('INCR','a')\" 0");
    assertThat(recorded()).containsExactly(1L, 3L);
  }
}
