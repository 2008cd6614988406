package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.store.command.ProxySocket;
import org.junit.jupiter.api.Test;

/** Tests blocking list commands on a shard. */
class ListBlockingTest {
  private final ShardRig rig = new ShardRig(DebugAccess.YES);
  private final ShardRig.Connection first = rig.connect();
  private final ShardRig.Connection second = rig.connect();
  private final ShardRig.Connection writer = rig.connect();
  private final ProxySocket proxy = new ProxySocket("p");

  @Test
  void servesInOrderOfArrivalAndLogsThePlainCommand() {
    assertThat(first.send("BLPOP k 0")).isEmpty();
    assertThat(second.send("BRPOP other k 0")).isEmpty();
    long offset = rig.log.offset();
    assertThat(writer.send("RPUSH k a b c")).isEqualTo(":3");
    assertThat(first.take()).isEqualTo("*2 $1 k $1 a");
    assertThat(second.take()).isEqualTo("*2 $1 k $1 c");
    assertThat(writer.send("LRANGE k 0 -1")).isEqualTo("*1 $1 b");
    assertThat(rig.logged(offset))
        .endsWith("*5 $5 RPUSH $1 k $1 a $1 b $1 c *2 $4 LPOP $1 k *2 $4 RPOP $1 k");
    assertThat(rig.blocking.clients().size()).isZero();
  }

  @Test
  void runsPipelinedCommandsAfterUnblocking() {
    assertThat(first.sendRaw("BLPOP k 0\r\nPING\r\n")).isEmpty();
    writer.send("LPUSH k a");
    assertThat(first.take()).isEqualTo("*2 $1 k $1 a +PONG");
  }

  @Test
  void servesBlockedClientsOnlyAfterATransactionEnds() {
    first.send("BLPOP k 0");
    writer.send("MULTI");
    writer.send("RPUSH k a");
    writer.send("RPUSH k b");
    writer.send("LPOP k");
    writer.send("EXEC");
    assertThat(first.take()).isEqualTo("*2 $1 k $1 b");
    second.send("BLPOP k 0");
    writer.send("MULTI");
    writer.send("RPUSH k a");
    writer.send("DEL k");
    writer.send("EXEC");
    assertThat(second.take()).isEmpty();
  }

  @Test
  void doesNotWaitInATransaction() {
    first.send("MULTI");
    first.send("BLPOP k 0");
    first.send("BLMOVE k l LEFT LEFT 0");
    first.send("BLMPOP 0 1 k LEFT");
    assertThat(first.send("EXEC")).isEqualTo("*3 *-1 $-1 *-1");
  }

  @Test
  void aBlockedPopIsNotWokenByAKeyOfTheWrongType() {
    first.send("BLPOP k 0");
    writer.send("SET k v");
    writer.send("DEL k");
    assertThat(first.take()).isEmpty();
    writer.send("RPUSH k a");
    assertThat(first.take()).isEqualTo("*2 $1 k $1 a");
  }

  @Test
  void isWokenByARenamedKey() {
    first.send("BLPOP k 0");
    writer.send("RPUSH j a");
    writer.send("RENAME j k");
    assertThat(first.take()).isEqualTo("*2 $1 k $1 a");
  }

  @Test
  void aServedBlmoveWakesClientsBlockedOnItsDestination() {
    first.send("BLMOVE a b LEFT RIGHT 0");
    second.send("BLMPOP 0 2 x b LEFT COUNT 5");
    writer.send("RPUSH a v");
    assertThat(first.take()).isEqualTo("$1 v");
    assertThat(second.take()).isEqualTo("*2 $1 b *1 $1 v");
    assertThat(writer.send("EXISTS a b")).isEqualTo(":0");
  }

  @Test
  void blmoveReturnsWrongtypeIfTheDestinationIsNotAList() {
    first.send("BLMOVE a s LEFT RIGHT 0");
    writer.send("SET s v");
    writer.send("RPUSH a v");
    assertThat(first.take()).startsWith("-WRONGTYPE");
    assertThat(writer.send("LLEN a")).isEqualTo(":1");
  }

  @Test
  void returnsNullOnTimeout() {
    first.send("BLPOP k 0.5");
    second.send("HELLO 3");
    second.send("BLMOVE k l LEFT LEFT 0.25");
    assertThat(rig.asked).contains("timer 500", "timer 250");
    rig.nowMs += 250;
    rig.fireTimers();
    assertThat(second.take()).isEqualTo("_");
    assertThat(first.take()).isEmpty();
    rig.nowMs += 250;
    rig.fireTimers();
    assertThat(first.take()).isEqualTo("*-1");
  }

  @Test
  void parsesTimeoutsAsCFloatingPointNumbers() {
    assertThat(first.send("BLPOP k nan")).isEqualTo("-ERR timeout is not a float or out of range");
    assertThat(first.send("BLPOP k 0x")).isEqualTo("-ERR timeout is not a float or out of range");
    assertThat(first.send("BLPOP k 1e5000"))
        .isEqualTo("-ERR timeout is not a float or out of range");
    assertThat(first.send("BLPOP k -Infinity")).isEqualTo("-ERR timeout is negative");
    assertThat(first.send("BLPOP k -1e4931")).isEqualTo("-ERR timeout is negative");
    assertThat(first.send("BLPOP k inf")).isEqualTo("-ERR timeout is out of range");
    assertThat(first.send("BLPOP k 0x1p60")).isEqualTo("-ERR timeout is out of range");
    assertThat(first.send("BLPOP k 0x1p-4")).isEmpty();
    rig.nowMs += 62;
    rig.fireTimers();
    assertThat(first.take()).isEmpty();
    rig.nowMs++;
    rig.fireTimers();
    assertThat(first.take()).isEqualTo("*-1");
  }

  @Test
  void theMessageOfACanceledTimerHasNoEffect() {
    first.send("BLPOP k 10");
    long canceledMs = rig.nowMs + 10_000;
    second.send("BLPOP k 1");
    rig.on(new ShardMessage.BlockTimeout(canceledMs));
    assertThat(first.take() + second.take()).isEmpty();
    assertThat(rig.timers()).isEqualTo(1);
    assertThat(rig.asked).containsOnlyOnce("timer 1000");
  }

  @Test
  void allBlockedClientsShareOneTimer() {
    first.send("BLPOP k 1000");
    for (int i = 0; i < 5; i++) {
      second.send("BLPOP k 0.1");
      assertThat(rig.timers()).isEqualTo(1);
      rig.nowMs += 100;
      rig.fireTimers();
      assertThat(second.take()).isEqualTo("*-1");
      assertThat(rig.timers()).isEqualTo(1);
    }
    rig.nowMs += 999_500;
    rig.fireTimers();
    assertThat(first.take()).isEqualTo("*-1");
    assertThat(rig.timers()).isZero();
  }

  @Test
  void clientUnblockEndsABlockedPop() {
    first.send("BLPOP k 0");
    long id = first.client.session().id();
    assertThat(writer.send("CLIENT UNBLOCK " + id)).isEqualTo(":1");
    assertThat(first.take()).isEqualTo("*-1");
    assertThat(writer.send("CLIENT UNBLOCK " + id)).isEqualTo(":0");
    first.send("BLPOP k 0");
    assertThat(writer.send("CLIENT UNBLOCK " + id + " error")).isEqualTo(":1");
    assertThat(first.take()).isEqualTo("-UNBLOCKED client unblocked via CLIENT UNBLOCK");
    assertThat(writer.send("RPUSH k a")).isEqualTo(":1");
    assertThat(first.send("LPOP k")).isEqualTo("$1 a");
  }

  @Test
  void forgetsDisconnectedClients() {
    first.send("BLPOP k 0");
    second.send("BLPOP k 0");
    first.close();
    writer.send("RPUSH k a");
    assertThat(second.take()).isEqualTo("*2 $1 k $1 a");
    assertThat(rig.blocking.clients().keys()).isZero();
  }

  @Test
  void doesNotServeAKilledClient() {
    first.send("BLPOP k 0");
    first.closesLate = true;
    long id = first.client.session().id();
    assertThat(writer.sendRaw("CLIENT KILL ID " + id + "\r\nRPUSH k a\r\nLLEN k\r\n"))
        .isEqualTo(":1 :1 :1");
    assertThat(first.take()).isEmpty();
  }

  @Test
  void unblocksAllClientsWhenTheCopyBecomesAReplica() {
    first.send("BLPOP k 0");
    rig.blocking.roleChanged(false);
    assertThat(first.take()).startsWith("-UNBLOCKED force unblock");
    assertThat(first.isClosed()).isTrue();
  }

  @Test
  void proxiedClientsBlockWithoutBlockingTheProxyConnection() {
    blockProxied(7, "BLPOP k 0");
    blockProxied(8, "BRPOP k 0");
    blockProxied(9, "BRPOP k 0");
    rig.blocking.proxied().cancelWait(first.client.session(), 8);
    assertThat(first.send("PING")).isEqualTo("+PONG");
    writer.send("RPUSH k a b c");
    assertThat(first.take()).isEqualTo(">3 $4 wait :7 *2 $1 k $1 a >3 $4 wait :9 *2 $1 k $1 c");
  }

  @Test
  void aWriteOnTheProxyConnectionServesItsBlockedClient() {
    blockProxied(10, "BLMOVE x y LEFT LEFT 0");
    assertThat(first.send("RPUSH x v")).isEqualTo(":1 >3 $4 wait :10 $1 v");
  }

  @Test
  void unblocksAProxiedClientWithAnError() {
    blockProxied(12, "BLPOP x 0");
    rig.blocking.proxied().unblocker(first.client.session(), 12).unblock(true);
    assertThat(first.take())
        .isEqualTo(">3 $4 wait :12 -UNBLOCKED client unblocked via CLIENT UNBLOCK");
    assertThat(rig.blocking.proxied().unblocker(first.client.session(), 12)).isNull();
  }

  @Test
  void unblocksAProxiedClientWithATimeout() {
    blockProxied(13, "BLPOP x 0");
    rig.blocking.proxied().unblocker(first.client.session(), 13).unblock(false);
    assertThat(first.take()).isEqualTo(">3 $4 wait :13 *-1");
    assertThat(writer.send("RPUSH x v")).isEqualTo(":1");
  }

  @Test
  void aClosedProxyConnectionPopsNothing() {
    blockProxied(11, "BLPOP gone 0");
    first.close();
    writer.send("RPUSH gone a");
    assertThat(writer.send("LLEN gone")).isEqualTo(":1");
  }

  private void blockProxied(int waitId, String command) {
    first.client.session().proxy(proxy);
    proxy.markNextBlockable(waitId);
    assertThat(first.send(command)).isEqualTo("+WAITING");
  }

  @Test
  void holdsAReplyBackUntilItsPopIsDurable() {
    first.send("BLPOP k 0");
    rig.state.holdsReplies = true;
    assertThat(writer.send("RPUSH k a")).isEmpty();
    assertThat(first.take()).isEmpty();
    rig.held.onStored(rig.log.offset());
    assertThat(first.take()).isEqualTo("*2 $1 k $1 a");
    assertThat(writer.take()).isEqualTo(":1");
  }
}
