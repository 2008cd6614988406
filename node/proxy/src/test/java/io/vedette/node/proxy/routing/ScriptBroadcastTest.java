package io.vedette.node.proxy.routing;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a script sent with EVAL reaches the other shards. Key {@code bar} is on the first of
 * two shards, and {@code foo} on the second.
 */
class ScriptBroadcastTest {
  private static final String BY_DIGEST = "EVALSHA 63143b6f8007b98c53ca2149822777b3566f9241 1 bar";

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void twoShards() {
    proxy.topology(topology(2, 1, 1));
  }

  @Test
  void aScriptIsBroadcastToEachShardOnlyOnce() {
    client.send("EVAL return 1 foo", "EVAL return 1 foo", BY_DIGEST);
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("EVAL return 1 foo, EVAL return 1 foo");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT return, " + BY_DIGEST);
    proxy.link(1).reply(":1", ":1");
    proxy.link(0).reply("+OK", ":2");
    assertThat(client.replies()).isEqualTo(":1|:1|:2");
  }

  /**
   * Each RESP version has its own upstream connection. The script must use the client's, or it
   * could arrive after the client's next command.
   */
  @Test
  void aScriptIsBroadcastBeforeTheClientsNextCommand() {
    client.send("HELLO 3");
    client.replies();
    client.send("EVAL return 1 foo", BY_DIGEST);
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT return, " + BY_DIGEST);
  }

  @Test
  void scriptsAreResentAfterAFailover() {
    client.send("EVAL return 1 foo");
    proxy.accept();
    proxy.link(0).received();
    proxy.link(0).lose();
    proxy.topology(topology(2, 2, 2));
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT return");
    proxy.link(0).reply("-READONLY You can't write against a read only replica.");
    proxy.advance(100);
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT return");
    proxy.link(0).reply("+OK");
  }

  @Test
  void scriptsInTransactionsAreBroadcast() {
    client.send("MULTI", "EVAL return 1 foo", "EXEC");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT return");
  }

  /** The transaction may be discarded, or run by a coordinator on another shard. */
  @Test
  void aQueuedScriptIsAlsoSentToTheShardOfItsKey() {
    client.send("MULTI", "EVAL return 1 foo", "DISCARD");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("VEDETTE SCRIPT return");
  }

  @Test
  void flushedScriptsAreBroadcastAgain() {
    client.send("EVAL return 1 foo", "SCRIPT FLUSH", "EVAL return 1 foo");
    proxy.accept();
    assertThat(proxy.link(0).received())
        .isEqualTo("VEDETTE SCRIPT return, SCRIPT FLUSH, VEDETTE SCRIPT return");
    proxy.link(0).reply("+OK", "+OK", "+OK");
    // A client of another proxy may have flushed the script cache.
    proxy.advance(ScriptBroadcast.REMEMBERED_MS);
    client.send("EVAL return 1 foo");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT return");
  }
}
