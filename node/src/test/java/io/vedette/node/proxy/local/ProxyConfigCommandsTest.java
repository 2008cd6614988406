package io.vedette.node.proxy.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.copy.DatabaseSettings;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SettingOverrides;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.config.Directive;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProxyConfigCommandsTest {
  private final ProxyHarness proxy = new ProxyHarness("", false, DatabaseSettings::nameOf);
  private final ProxyHarness.FakeClient client = proxy.client();

  /** Two shards on three nodes, each copy on a port of its own. */
  @BeforeEach
  void threeNodes() {
    proxy.topology(
        new Topology(new TopologyVersion(1, 1), List.of(shard(0, "a", "b"), shard(1, "c", "a"))));
  }

  private static Shard shard(int index, String master, String replica) {
    return new Shard(
        "shard-" + index,
        SlotSet.even(index, 2),
        1,
        master,
        7,
        List.of(copy(replica, index), copy(master, index)));
  }

  private static CopyLocation copy(String node, int shard) {
    Endpoint endpoint = new Endpoint("127.0.0.1", node.charAt(0) * 10 + shard);
    return new CopyLocation(node, endpoint, new Endpoint("127.0.0.1", 1));
  }

  @Test
  void theDatabasesDirectivesChangeAtEveryNode() {
    client.send("CONFIG SET repl-backlog-size 1gb", "PING");
    assertThat(proxy.links).as("one decides for all").hasSize(1);
    answer("a", "+OK");
    assertThat(proxy.links).hasSize(3);
    answer("b", "+OK");
    assertThat(client.replies()).isEmpty();
    answer("c", "+OK");
    assertThat(client.replies()).isEqualTo("+OK|+PONG");
    assertThat(proxy.links).allMatch(link -> link.closed);
  }

  @Test
  void theProxyFollowsTheDatabaseWideSettingsForClients() {
    proxy.settings.onDatabaseSettings(
        Map.of("acl-pubsub-default", "allchannels", "tcp-keepalive", "30"), Map.of(), _ -> {});
    client.send("ACL SETUSER a +@all", "ACL DRYRUN a PUBLISH c m");
    assertThat(client.replies()).isEqualTo("+OK|+OK");
    assertThat(proxy.settings.keepAliveSeconds()).isEqualTo(30);
    proxy.settings.removeSetting("tcp-keepalive", "300");
    assertThat(proxy.settings.keepAliveSeconds()).isEqualTo(300);
  }

  /** Checks that the node's connection received the command, and sends the reply. */
  private void answer(String node, String reply) {
    int port = node.charAt(0) * 10;
    ProxyHarness.FakeLink link =
        proxy.links.stream()
            .filter(each -> each.target.endpoint().port() / 10 * 10 == port)
            .findFirst()
            .orElseThrow();
    link.accept();
    assertThat(link.received()).isEqualTo("CONFIG SET repl-backlog-size 1gb");
    link.reply(reply);
  }

  @Test
  void aSettingThatOneNodeRejectsIsAppliedNowhere() {
    client.send("CONFIG SET repl-backlog-size 1gb");
    answer("a", "-ERR too much");
    assertThat(client.replies()).isEqualTo("-ERR too much");
    assertThat(proxy.links).hasSize(1);
    assertThat(proxy.told).isEmpty();
  }

  @Test
  void aMaxMemoryThatALaterNodeLacksIsAppliedNowhere() {
    client.send("CONFIG SET maxmemory 1gb");
    List<String> replies =
        List.of("+OK", "-ERR unknown subcommand 'CHECK'", "-ERR CONFIG SET failed - no room");
    for (int i = 0; i < replies.size(); i++) {
      proxy.links.get(i).accept();
      assertThat(proxy.links.get(i).received()).isEqualTo("VEDETTE CHECK maxmemory 1gb");
      proxy.links.get(i).reply(replies.get(i));
    }
    assertThat(client.replies()).isEqualTo("-ERR CONFIG SET failed - no room");
    assertThat(proxy.links).hasSize(3);
    assertThat(proxy.told).isEmpty();
  }

  @Test
  void silentNodesHardlyDelayANewMaxMemory() {
    client.send("CONFIG SET maxmemory 1gb");
    proxy.advance(510);
    proxy.links.get(3).accept();
    assertThat(proxy.links.get(3).received()).isEqualTo("CONFIG SET maxmemory 1gb");
    proxy.links.get(3).reply("+OK");
    assertThat(proxy.told).containsExactly(Map.entry("maxmemory", "1gb"));
  }

  @Test
  void unreachableNodesGetTheSettingLater() {
    client.send("CONFIG SET repl-backlog-size 1gb");
    answer("a", "+OK");
    assertThat(proxy.told).containsExactly(Map.entry("repl-backlog-size", "1gb"));
    answer("b", "+OK");
    proxy.advance(5_010);
    assertThat(client.replies()).isEqualTo("+OK");
  }

  @Test
  void theNextNodeValidatesASettingIfTheFirstIsUnreachable() {
    client.send("CONFIG SET repl-backlog-size 1gb");
    proxy.advance(5_010);
    answer("b", "+OK");
    answer("c", "+OK");
    assertThat(client.replies()).isEqualTo("+OK");
    assertThat(proxy.told).containsKey("repl-backlog-size");
  }

  @Test
  void theReplyToAChangeWaitsForTheOtherProcesses() {
    CompletableFuture<Void> delivered = new CompletableFuture<>();
    proxy.settings.setDelivery(() -> delivered);
    ProxyHarness.FakeClient other = proxy.client().send("CONFIG UNSET maxclients");
    client.send("CONFIG SET repl-backlog-size 1gb");
    List.of("a", "b", "c").forEach(node -> answer(node, "+OK"));
    assertThat(client.replies() + other.replies()).isEmpty();

    delivered.complete(null);

    assertThat(List.of(client.replies(), other.replies())).containsOnly("+OK");
  }

  @Test
  void aPartialFailureNamesTheFailedNodes() {
    client.send("CONFIG SET repl-backlog-size 1gb");
    answer("a", "+OK");
    answer("b", "-ERR no room");
    answer("c", "+OK");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR the command succeeded on 2 of 3 nodes; it failed on b at 127.0.0.1:980 (no"
                + " room)");
  }

  @Test
  void nodeLocalChangesRequireAllNodes() {
    client.send("CONFIG SET Slave-Priority 7");
    proxy.accept();
    proxy.link(0).reply("+OK");
    proxy.advance(5_010);
    assertThat(client.replies())
        .startsWith("-ERR the command succeeded on 1 of 3 nodes; it failed on b")
        .endsWith("c at 127.0.0.1:991 (no reply within 5000 ms)");
    assertThat(proxy.told).isEmpty();
  }

  @Test
  void aliasesArePublishedByCanonicalName() {
    client.send("CONFIG SET lua-time-limit 70 Set-Max-Intset-Entries 9");
    proxy.accept();
    proxy.link(0).reply("+OK");
    assertThat(proxy.told)
        .isEqualTo(Map.of("busy-reply-threshold", "70", "set-max-intset-entries", "9"));
  }

  @Test
  void proxyDirectivesAreChangedLocally() {
    client.send("CONFIG SET maxclients 5 TIMEOUT 7", "CONFIG GET timeout maxclients");
    assertThat(client.replies()).isEqualTo("+OK|*4|$10|maxclients|$1|5|$7|timeout|$1|7");
    assertThat(proxy.registry.maxClients()).isEqualTo(5);
    client.send(
        "CONFIG SET port 1",
        "CONFIG SET timeout 1 save x",
        "CONFIG SET dir /",
        "CONFIG SET timeout x");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR CONFIG SET failed (possibly related to argument 'port') - can't set"
                + " immutable config|-ERR CONFIG SET cannot combine proxy directives with node"
                + " directives: set them in separate commands|-ERR CONFIG SET failed - can't"
                + " set protected config through the proxy|-ERR CONFIG SET failed (possibly"
                + " related to argument 'timeout') - argument couldn't be parsed into an"
                + " integer");
    assertThat(proxy.links).isEmpty();
  }

  @Test
  void configGetMergesNodeAndProxyDirectives() {
    client.send("CONFIG GET *");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("CONFIG GET *");
    proxy.link(0).reply("*4|$4|port|$1|1|$4|save|$0|");
    assertThat(client.replies())
        .isEqualTo("*8|$4|port|$4|6379|$4|save|$0||$10|maxclients|$3|100|$7|timeout|$1|0");
  }

  @Test
  void resetstatIsSentToEveryMaster() {
    client.send("CONFIG RESETSTAT");
    proxy.accept();
    for (int shard = 0; shard < 2; shard++) {
      assertThat(proxy.link(shard).received()).isEqualTo("CONFIG RESETSTAT");
      proxy.link(shard).reply("+OK");
    }
    assertThat(client.replies()).isEqualTo("+OK");
  }

  @Test
  void theProxyProtectsEveryDirectiveThatNodesProtect() {
    assertThat(ProxyConfigCommands.GUARDED)
        .containsAll(
            CopyDirectives.with(List.of()).all().stream()
                .filter(Directive::isGuarded)
                .map(Directive::name)
                .toList());
  }

  @Test
  void unsetPublishesTheConfiguredValue() {
    client.send("CONFIG UNSET Lua-Time-Limit");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE UNSET busy-reply-threshold");
    proxy.link(0).reply("$25|busy-reply-threshold 5000");
    proxy.accept();
    proxy.link(0).reply("$25|busy-reply-threshold 5000");
    proxy.link(1).reply("$25|busy-reply-threshold 5000");
    assertThat(client.replies()).isEqualTo("+OK");
    assertThat(proxy.told).isEqualTo(Map.of("busy-reply-threshold", "removed: 5000"));
  }

  @Test
  void existingRulesAlsoDenyTheNewCommands() {
    client
        .send("ACL SETUSER u on nopass +@all -config|set -config|get -save -sync", "AUTH u x")
        .replies();
    for (String command : List.of("CONFIG UNSET timeout", "CONFIG OVERRIDES", "SAVE", "SYNC")) {
      assertThat(client.send(command).replies()).startsWith("-NOPERM");
    }
  }

  @Test
  void aUserWithoutBlockingCommandsKeepsWait() {
    client.send("ACL SETUSER u on nopass ~* +@all -@blocking").replies();
    assertThat(client.send("ACL DRYRUN u WAIT 1 0").replies()).isEqualTo("+OK");
    assertThat(client.send("ACL DRYRUN u BLPOP k 0").replies()).contains("no permissions");
  }

  @Test
  void eachNewTombstoneRevertsAChangeFromAPeerProxy() throws Exception {
    for (long count = 1; count <= 2; count++) {
      proxy.settings.change(List.of("timeout", "9"));
      proxy.settings.onDatabaseSettings(
          Map.of(), Map.of(SettingOverrides.PROXY_PREFIX + "timeout", count), _ -> {});
      assertThat(proxy.settings.timeoutSeconds()).isZero();
    }
  }
}
