package io.vedette.node.part.loan;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.DebugAccess;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.ShardRig.Connection;
import io.vedette.protocol.resp.CommandText;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.loan.Outcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoanCommandsTest {
  private final ShardRig shard = new ShardRig(DebugAccess.NO);
  private final Connection proxy = shard.connect();
  private final Connection client = shard.connect();

  @BeforeEach
  void begin() {
    proxy.client.session().proxy(new ProxySocket("proxy-1"));
    client.send("SET a 1");
  }

  private String ask(String... words) {
    proxy.offer(CommandText.of(words));
    return proxy.take();
  }

  @Test
  void whatIsLentWaits() {
    assertThat(ask("VEDETTE", "LEND", "x", "shard-1", "WRITE", "a", "b"))
        .startsWith("*6 $1 a $1 0");
    assertThat(client.send("SET other 2")).isEqualTo("+OK");
    assertThat(client.send("GET a")).isEmpty();
    assertThat(ask("VEDETTE", "REPAY", "x")).isEqualTo(":1");
    assertThat(client.take()).isEqualTo("$1 1");
    assertThat(ask("VEDETTE", "REPAY", "x")).isEqualTo(":0");
  }

  @Test
  void transactionsWaitToo() {
    ask("VEDETTE", "LEND", "x", "shard-1", "WRITE", "a");
    assertThat(client.send("MULTI")).isEqualTo("+OK");
    assertThat(client.send("INCR a")).isEqualTo("+QUEUED");
    assertThat(client.send("EXEC")).isEmpty();
    ask("VEDETTE", "REPAY", "x");
    assertThat(client.take()).isEqualTo("*1 :2");
  }

  @Test
  void readersReadTogether() {
    ask("VEDETTE", "LEND", "x", "shard-1", "READ", "a");
    assertThat(client.send("GET a")).isEqualTo("$1 1");
    assertThat(ask("VEDETTE", "LEND", "y", "shard-1", "READ", "a")).startsWith("*3");
    assertThat(client.send("INCR a")).isEmpty();
    ask("VEDETTE", "REPAY", "x");
    assertThat(client.take()).isEmpty();
    proxy.close();
    assertThat(client.take()).as("the proxy is gone").isEqualTo(":2");
  }

  @Test
  void whoBorrowsWaitsForItsOwnKeys() {
    ask("VEDETTE", "LEND", "x", "shard-1", "WRITE", "a");
    Connection other = shard.connect();
    other.client.session().proxy(new ProxySocket("proxy-2"));
    String commands =
        new String(CommandText.of("INCR", "a"), java.nio.charset.StandardCharsets.UTF_8);
    other.offer(CommandText.of("VEDETTE", "RUN", "y", "WRITE", commands));
    assertThat(other.take()).isEmpty();
    ask("VEDETTE", "REPAY", "x");
    assertThat(other.take()).isEqualTo("*2 *1 :2 *0");
  }

  @Test
  void nothingIsExecutedAfterItWasGivenUp() {
    assertThat(ask("VEDETTE", "OUTCOME", "x")).isEqualTo("*0");
    String commands =
        new String(CommandText.of("INCR", "a"), java.nio.charset.StandardCharsets.UTF_8);
    assertThat(ask("VEDETTE", "RUN", "x", "WRITE", commands)).startsWith("-TRYAGAIN");
    assertThat(client.send("GET a")).isEqualTo("$1 1");
  }

  @Test
  void keysThatAreBorrowedDuringAPauseLeaveExpiryAsItWas() {
    boolean[] isPaused = {true};
    shard.keyspace.hidesExpired(() -> isPaused[0]);
    String get = new String(CommandText.of("GET", "b"), java.nio.charset.StandardCharsets.UTF_8);
    assertThat(ask("VEDETTE", "RUN", "y", "READ", get, "b", "" + Outcome.GONE, ""))
        .isEqualTo("*2 *1 $-1 *0");
    isPaused[0] = false;
    assertThat(shard.keyspace.expiryPolicy()).isEqualTo(ExpiryPolicy.DELETE);
  }
}
