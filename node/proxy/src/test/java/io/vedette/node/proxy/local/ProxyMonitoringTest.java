package io.vedette.node.proxy.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Monitoring commands on two shards. The name "bar" belongs to the first one. */
class ProxyMonitoringTest {
  private static final String STATS = "$25|# Stats|expired_keys:3|";

  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void receiveTopology() {
    proxy.topology(ProxyHarness.topology(2, 1, 1));
  }

  @Test
  void infoLeavesOutASilentShardUntilItAnswers() {
    proxy.exchange(client, "INFO", 0, STATS);
    proxy.advance(1000);
    assertThat(client.replies()).contains("expired_keys:3", "missing_shards:shard-1|");
    proxy.exchange(client, "INFO", 0, STATS);
    assertThat(client.replies()).as("no second wait").contains("missing_shards:shard-1|");
    proxy.link(1).reply(STATS);
    proxy.exchange(client, "INFO", 0, STATS);
    proxy.link(1).reply(STATS);
    assertThat(client.replies()).contains("expired_keys:6").doesNotContain("missing_shards");
  }

  @Test
  void onlyInfoKeyspaceFailsWithBusyShards() {
    client.send("INFO", "INFO keyspace");
    proxy.accept();
    proxy.link(0).reply("-BUSY script", "-BUSY script");
    proxy.link(1).reply("-BUSY script", "-BUSY script");
    assertThat(client.replies())
        .contains("role:master", "missing_shards:shard-0 shard-1|")
        .endsWith("|-BUSY script");
  }

  @Test
  void numsubAsksOnlyTheShardsOfItsChannels() {
    proxy.exchange(client, "PUBSUB NUMSUB {bar}", 0, "*2|$5|{bar}|:4");
    assertThat(client.send("PUBSUB NUMSUB").replies()).isEqualTo("*2|$5|{bar}|:4|*0");
  }

  @Test
  void aClientInWaitIsShownAsBlocked() {
    proxy.exchange(client, "WAIT 1 0", 0, "+WAITING");
    assertThat(proxy.client().send("CLIENT LIST ID 1").replies()).contains(" flags=b ");
  }

  @Test
  void monitorShowsTheCommandsOfScriptsAlsoAfterAFailover() {
    String line = "+1.000000 [0 lua] \"get\" \"bar\"";
    proxy.exchange(client, "MONITOR", 0, "+1.000000 [0 127.0.0.1:9] \"get\" \" lua]\"", line);
    assertThat(client.replies()).isEqualTo("+OK|" + line);
    proxy.topology(ProxyHarness.topology(2, 2, 2));
    proxy.advance(1000);
    proxy.accept();
    proxy.link(1).reply(line);
    assertThat(client.send("RESET").replies()).isEqualTo(line + "|+RESET");
    assertThat(proxy.links).hasSize(4).allMatch(link -> link.closed);
  }
}
