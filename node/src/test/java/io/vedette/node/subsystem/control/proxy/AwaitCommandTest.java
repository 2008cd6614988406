package io.vedette.node.subsystem.control.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.blocking.ElementOffers;
import io.vedette.store.command.ProxySocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests one shard's side of a blocking command that waits on several shards. */
class AwaitCommandTest {
  private final ShardRig rig = new ShardRig(DebugAccess.YES);
  private final ShardRig.Connection proxy = rig.connect();
  private final ShardRig.Connection other = rig.connect();
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void greet() {
    ProxyHandlers.register(
        rig.commands,
        null,
        rig.replication,
        rig.blocking.proxied(),
        rig.pubSubSubsystem.proxies(),
        new SilentProxies(rig.copy.clients(), 0),
        rig.copy.clock());
    proxy.client.session().proxy(new ProxySocket("p"));
    other.client.session().proxy(new ProxySocket("o"));
  }

  private void await(ShardRig.Connection from, int id, String keys) {
    assertThat(from.send("VEDETTE AWAIT " + id + " LIST " + keys)).isEqualTo("+WAITING");
  }

  @Test
  void reportsTheFirstNonEmptyKeyWithoutPopping() {
    client.send("RPUSH b 1");
    client.send("RPUSH c 1");
    assertThat(proxy.send("VEDETTE AWAIT 1 LIST a b c")).isEqualTo(":2");
    assertThat(client.send("LLEN b")).isEqualTo(":1");
    client.send("SET s v");
    assertThat(proxy.send("VEDETTE AWAIT 2 LIST a s c")).as("to be refused").isEqualTo(":2");
    client.send("ZADD z 1 m");
    assertThat(proxy.send("VEDETTE AWAIT 3 ZSET z")).isEqualTo(":1");
  }

  @Test
  void aPushWakesOneWaiterPerElement() {
    await(proxy, 1, "a b");
    await(other, 2, "b a");
    await(proxy, 3, "a");
    client.send("SET b v");
    assertThat(client.send("RPUSH a 1 2")).isEqualTo(":2");
    assertThat(proxy.take()).isEqualTo(">3 $4 wait :1 :1");
    assertThat(other.take()).isEqualTo(">3 $4 wait :2 :2");
    assertThat(client.send("RPUSH a 3")).isEqualTo(":3");
    assertThat(proxy.take()).isEqualTo(">3 $4 wait :3 :1");
  }

  @Test
  void aDeclinedElementIsOfferedToTheNextWaiter() {
    await(proxy, 1, "a");
    await(other, 2, "a");
    client.send("BLPOP a 0");
    assertThat(rig.blocking.clients().size()).isEqualTo(3);
    other.send("RPUSH a 1");
    assertThat(proxy.take()).isEqualTo(">3 $4 wait :1 :1");
    assertThat(other.take()).isEmpty();
    proxy.send("VEDETTE UNBLOCK 1 TIMEOUT");
    assertThat(other.take()).isEqualTo(">3 $4 wait :2 :1");
    assertThat(client.take()).isEmpty();
    other.send("VEDETTE UNBLOCK 2 TIMEOUT");
    assertThat(client.take()).isEqualTo("*2 $1 a $1 1");
    assertThat(rig.blocking.clients().offers().isEmpty()).isTrue();
  }

  @Test
  void aNonBlockingClientMayTakeAnOfferedElement() {
    await(proxy, 1, "a");
    client.send("RPUSH a 1");
    assertThat(client.send("LPOP a")).isEqualTo("$1 1");
    assertThat(proxy.take()).isEqualTo(">3 $4 wait :1 :1");
    await(proxy, 2, "a");
    client.send("RPUSH a 2");
    assertThat(proxy.take()).as("the first offer still stands").isEmpty();
    assertThat(proxy.send("VEDETTE UNBLOCK 1 TIMEOUT")).isEqualTo("+OK >3 $4 wait :2 :1");
  }

  @Test
  void anElementOfferedToADisconnectedProxyIsOfferedToTheNextProxy() {
    await(proxy, 1, "a");
    await(other, 2, "a");
    client.send("RPUSH a 1");
    proxy.close();
    client.send("PING");
    assertThat(other.take()).isEqualTo(">3 $4 wait :2 :1");
  }

  @Test
  void aSilentProxyIsSkippedUntilItResponds() {
    await(proxy, 1, "a");
    await(proxy, 2, "a");
    await(other, 3, "a");
    client.send("RPUSH a 1");
    rig.nowMs += ElementOffers.WAIT_TIMEOUT_MS - 1;
    rig.blocking.clients().offers().tick(rig.nowMs);
    client.send("PING");
    assertThat(other.take()).isEmpty();
    rig.nowMs++;
    rig.blocking.clients().offers().tick(rig.nowMs);
    client.send("PING");
    assertThat(other.take()).isEqualTo(">3 $4 wait :3 :1");
    assertThat(proxy.take()).isEqualTo(">3 $4 wait :1 :1");
    client.send("RPUSH a 2");
    assertThat(proxy.take()).isEmpty();
    assertThat(proxy.send("VEDETTE UNBLOCK 1 TIMEOUT")).isEqualTo("+OK >3 $4 wait :2 :1");
  }

  @Test
  void theEndOfAWaitIsReported() {
    await(proxy, 1, "a b");
    assertThat(proxy.send("VEDETTE UNBLOCK 1 TIMEOUT")).isEqualTo("+OK >3 $4 wait :1 *-1");
    assertThat(rig.blocking.clients().keys()).isZero();
  }
}
