package io.vedette.node.proxy.client;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProxyMultiExecTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void twoShards() {
    proxy.topology(topology(2, 1, 1));
  }

  @Test
  void aTransactionIsSentToItsShardAsOneMultiExecBlock() {
    client.send("MULTI", "SET foo 1", "PING", "GET foo", "EXEC");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("MULTI, SET foo 1, PING, GET foo, EXEC");
    proxy.link(1).reply("+OK", "+QUEUED", "+QUEUED", "+QUEUED", "*3|+OK|+PONG|$1|1");
    assertThat(client.replies()).isEqualTo("+OK|+QUEUED|+QUEUED|+QUEUED|*3|+OK|+PONG|$1|1");
  }

  @Test
  void keysOnTwoShardsUseACrossShardTransaction() {
    client.send("MULTI", "SET foo 1", "SET bar 1", "EXEC");
    proxy.accept();
    assertThat(client.replies()).isEqualTo("+OK|+QUEUED|+QUEUED");
    assertThat(proxy.link(1).received()).startsWith("VEDETTE TRANSACT").contains("foo", "bar");
    proxy.link(1).reply("+WAITING");
    proxy.link(1).lose();
    assertThat(client.replies()).startsWith("-UNKNOWN");
  }

  @Test
  void watchedKeysMayBeOnOtherShards() {
    client.send("WATCH foo bar");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("WATCH bar");
    assertThat(proxy.link(1).received()).isEqualTo("WATCH foo");
    proxy.link(0).reply("+OK");
    assertThat(client.replies()).isEmpty();
    proxy.link(1).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK");
    client.send("MULTI", "SET foo 1", "EXEC");
    assertThat(client.replies()).isEqualTo("+OK|+QUEUED");
    for (int shard = 0; shard < 2; shard++) {
      assertThat(proxy.link(shard).received()).startsWith("VEDETTE WATCHED");
      proxy.link(shard).reply("+OK");
    }
    proxy.accept();
    assertThat(proxy.link(1).received()).startsWith("VEDETTE TRANSACT 2 ").contains("foo", "bar");
    proxy.link(1).reply("+WAITING", ">3|$4|wait|:2|*3|:0|*0|*-1");
    assertThat(client.replies()).as("it has changed").isEqualTo("*-1");
  }

  @Test
  void unknownCommandsAndWrongArityAbortTheTransaction() {
    client.send("MULTI", "NOSUCH", "EXEC", "MULTI", "GET", "EXEC", "MULTI", "SUBSTR a", "DISCARD");
    assertThat(client.replies())
        .isEqualTo(
            "+OK|-ERR unknown command 'NOSUCH'|"
                + "-EXECABORT Transaction discarded because of previous errors.|"
                + "+OK|-ERR wrong number of arguments for 'get' command|"
                + "-EXECABORT Transaction discarded because of previous errors.|"
                + "+OK|-ERR wrong number of arguments for 'substr' command|+OK");
  }

  @Test
  void misplacedTransactionCommandsFailWithoutAborting() {
    client.send("EXEC", "DISCARD", "MULTI", "MULTI", "WATCH a", "EXEC");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR EXEC without MULTI|-ERR DISCARD without MULTI|+OK|"
                + "-ERR MULTI calls can not be nested|-ERR WATCH inside MULTI is not allowed|*0");
  }

  @Test
  void aRefusedTransactionIsSentAgainWhole() {
    client.send("MULTI", "SET foo 1", "EXEC");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("MULTI, SET foo 1, EXEC");
    proxy.link(1).reply("+OK", "-READONLY no", "-EXECABORT Transaction discarded because of ...");
    proxy.advance(30);
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("MULTI, SET foo 1, EXEC");
    proxy.link(1).reply("+OK", "+QUEUED", "*1|+OK");
    assertThat(client.replies()).isEqualTo("+OK|+QUEUED|*1|+OK");
  }

  @Test
  void watchUsesADedicatedConnectionUntilExec() {
    client.send("GET foo");
    proxy.accept();
    ProxyHarness.FakeLink shared = proxy.link(1);
    client.send("WATCH foo", "GET foo", "MULTI", "SET foo 2", "EXEC", "GET foo");
    assertThat(proxy.links).hasSize(1);
    shared.reply("$1|1");
    proxy.accept();
    assertThat(proxy.links).hasSize(2);
    ProxyHarness.FakeLink own = proxy.link(1);
    assertThat(own.received()).isEqualTo("WATCH foo, GET foo, MULTI, SET foo 2, EXEC");
    assertThat(shared.received()).isEqualTo("GET foo");
    own.reply("+OK", "$1|1", "+OK", "+QUEUED", "*1|+OK");
    assertThat(shared.received()).as("after EXEC is answered").isEqualTo("GET foo");
    shared.reply("$1|2");
    assertThat(client.replies()).isEqualTo("$1|1|+OK|$1|1|+OK|+QUEUED|*1|+OK|$1|2");
    proxy.client().send("WATCH foo");
    assertThat(own.received()).as("the connection is used again").isEqualTo("WATCH foo");
  }

  @Test
  void execAnswersNullWhenTheWatchingConnectionWasLost() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    proxy.link(1).lose();
    proxy.topology(topology(2, 2, 2));
    client.send("MULTI", "SET foo 2", "EXEC");
    assertThat(client.replies()).isEqualTo("+OK|+OK|+QUEUED|*-1");
    assertThat(client.session.transaction.isIdle()).isTrue();
  }

  @Test
  void execReturnsNullIfTheWatchConnectionWasLostBeforeAFailover() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    proxy.link(1).lose();
    client.send("MULTI", "SET foo 2", "EXEC");
    proxy.topology(topology(2, 2, 2));
    proxy.accept();
    assertThat(client.replies()).isEqualTo("+OK|+OK|+QUEUED|*-1");
  }

  @Test
  void anAbortedExecWaitsForEarlierCommands() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    client.send("SET {foo}a 1", "MULTI", "NOSUCH", "EXEC");
    assertThat(proxy.link(1).received()).isEqualTo("WATCH foo, SET {foo}a 1");
    proxy.link(1).reply("+OK");
    assertThat(client.replies())
        .startsWith("+OK|+OK|+OK|-ERR unknown command")
        .endsWith("|-EXECABORT Transaction discarded because of previous errors.");
    assertThat(client.session.transaction.isIdle()).isTrue();
    assertThat(proxy.link(1).closed).isTrue();
  }

  @Test
  void anExecForAnotherShardWaitsForEarlierCommands() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    client.send("SET {foo}a 1", "MULTI", "SET bar 1", "EXEC");
    assertThat(proxy.links).hasSize(1);
    proxy.link(1).reply("+OK");
    proxy.accept();
    assertThat(client.replies()).isEqualTo("+OK|+OK|+OK|+QUEUED");
    assertThat(proxy.link(1).received()).contains("VEDETTE WATCHED");
    proxy.link(1).reply("+OK");
    proxy.accept();
    assertThat(proxy.link(0).received()).startsWith("VEDETTE TRANSACT").contains("bar");
  }

  @Test
  void lostWatchesDoNotAffectTheTransactionAfterAnAbortedOne() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    client.send("HELLO 3", "MULTI", "NOSUCH", "EXEC", "MULTI", "EXEC");
    assertThat(client.replies())
        .endsWith("|-EXECABORT Transaction discarded because of previous errors.|+OK|*0");
  }

  @Test
  void execEndsATransactionThatBeganBeforeTheShardsWereKnown() {
    ProxyHarness starting = new ProxyHarness();
    ProxyHarness.FakeClient early = starting.client();
    early.send("MULTI", "SET foo 1", "EXEC", "MULTI", "EXEC");
    starting.advance(ProxyHarness.PARK_TIMEOUT_MS);
    assertThat(early.replies())
        .isEqualTo(
            "+OK|-LOADING The proxy has not received the topology from the sentinels"
                + " yet.|-EXECABORT Transaction discarded because of previous errors.|+OK|*0");
  }

  @Test
  void discardAndUnwatchEndWatching() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    client.send("MULTI", "SET foo 2", "DISCARD");
    assertThat(proxy.link(1).received()).isEqualTo("WATCH foo, UNWATCH");
    proxy.link(1).reply("+OK");
    assertThat(client.replies()).isEqualTo("+OK|+OK|+QUEUED|+OK");
    assertThat(client.session.transaction.isIdle()).isTrue();
    client.send("UNWATCH");
    assertThat(client.replies()).isEqualTo("+OK");
  }

  @Test
  void aClientThatLeavesWhileWatchingClosesItsConnection() {
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    client.session.onClosed();
    assertThat(proxy.link(1).closed).isTrue();
  }
}
