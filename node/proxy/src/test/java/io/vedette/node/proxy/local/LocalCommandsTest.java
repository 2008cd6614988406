package io.vedette.node.proxy.local;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.client.reply.InFlightWindow;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalCommandsTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();

  @Test
  void connectionCommandsNeedNoShard() {
    client.send("PING", "PING hi", "ECHO x", "CLIENT SETNAME me", "CLIENT GETNAME", "CLIENT ID");
    assertThat(client.replies()).isEqualTo("+PONG|$2|hi|$1|x|+OK|$2|me|:1");
    assertThat(proxy.links).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CLIENT SETNAME ",
        "CLIENT SETINFO LIB-NAME ",
        "CLIENT SETINFO LIB-VER ",
        "HELLO 2 SETNAME "
      })
  void aNameHasAtMost16KiB(String command) {
    client.send(command + "n".repeat(16_385));
    assertThat(client.replies()).matches("-ERR .* cannot be longer than 16384 bytes.");
    client.send(command + "n".repeat(16_384));
    assertThat(client.replies()).doesNotStartWith("-");
  }

  @Test
  void withoutTopologyKeysAreRefused() {
    client.send("GET a", "DBSIZE", "WATCH a");
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS);
    String loading = "-LOADING The proxy has not received the topology from the sentinels yet.";
    assertThat(client.replies()).isEqualTo(loading + "|" + loading + "|" + loading);
    client.send("INFO persistence");
    assertThat(client.replies()).contains("loading:1");
  }

  @Test
  void helloSwitchesTheProtocolAfterEarlierCommandsFinish() {
    proxy.topology(topology(1, 1, 1));
    client.send("GET a", "HELLO 3", "GET b");
    proxy.accept();
    assertThat(client.replies()).isEmpty();
    proxy.link(0).reply("$-1");
    assertThat(client.replies()).startsWith("$-1|%7|$6|server|$5|redis").contains("$5|proto|:3");
    proxy.accept();
    assertThat(proxy.links).as("RESP3 has a lane of its own").hasSize(2);
    assertThat(proxy.link(0).received()).isEqualTo("GET b");
    proxy.link(0).reply("_");
    assertThat(client.replies()).isEqualTo("_");
  }

  @Test
  void helloRejectsInvalidArguments() {
    client.send("HELLO 4", "HELLO x", "HELLO 3 FOO", "HELLO 2 SETNAME a\u0001b");
    assertThat(client.replies())
        .isEqualTo(
            "-NOPROTO unsupported protocol version|"
                + "-ERR Protocol version is not an integer or out of range|"
                + "-ERR Syntax error in HELLO option 'FOO'|"
                + "-ERR Client names cannot contain spaces, newlines or special characters.");
  }

  @Test
  void requiresAuthenticationWhenAPasswordIsSet() {
    ProxyHarness locked = new ProxyHarness("secret");
    locked.topology(topology(1, 1, 1));
    ProxyHarness.FakeClient guest = locked.client();
    guest.send("GET a", "AUTH wrong", "AUTH nobody secret", "AUTH default secret", "PING");
    String wrong = "-WRONGPASS invalid username-password pair or user is disabled.";
    assertThat(guest.replies())
        .isEqualTo("-NOAUTH Authentication required.|" + wrong + "|" + wrong + "|+OK|+PONG");
    ProxyHarness.FakeClient other = locked.client();
    other.send("HELLO 3");
    assertThat(other.replies()).startsWith("-NOAUTH HELLO must be called");
    other.send("HELLO 3 AUTH default secret SETNAME n", "RESET", "PING");
    assertThat(other.replies())
        .startsWith("%7|")
        .endsWith("+RESET|-NOAUTH Authentication required.");
    ProxyHarness.FakeClient member = locked.client();
    member.send("AUTH " + ProxyHarness.MEMBER, "PING");
    assertThat(member.replies()).as("of the same cluster").isEqualTo("+OK|+PONG");
  }

  @Test
  void unsupportedRedisCommandsAreRejectedWithAReason() {
    client.send("MODULE LOAD x", "CLUSTER INFO", "CLIENT FOO");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR MODULE is not supported: this server cannot load modules|-ERR This"
                + " instance has cluster support disabled|-ERR unknown subcommand 'FOO'. Try"
                + " CLIENT HELP.");
  }

  @Test
  void authFailsIfNoPasswordIsConfigured() {
    proxy.topology(topology(1, 1, 1));
    client.send("AUTH x");
    assertThat(client.replies()).startsWith("-ERR AUTH <password> called without any password");
  }

  @Test
  void clientReplyLeavesRepliesOut() {
    client.send("CLIENT REPLY SKIP", "PING", "PING", "CLIENT REPLY OFF", "PING", "CLIENT REPLY ON");
    assertThat(client.replies()).isEqualTo("+PONG|+OK");
  }

  @Test
  void quitRepliesAndClosesTheConnection() {
    client.send("QUIT", "PING");
    assertThat(client.replies()).isEqualTo("+OK");
    assertThat(client.closed).isTrue();
  }

  @Test
  void clientsAreListedAndKilled() {
    proxy.topology(topology(1, 1, 1));
    ProxyHarness.FakeClient other = proxy.client();
    client.send("CLIENT LIST");
    assertThat(client.replies()).contains("id=1 ").contains("id=2 ").contains("cmd=client|list");
    client.send("CLIENT KILL ID 2", "CLIENT KILL TYPE pubsub", "CLIENT KILL 9.9.9.9:1");
    assertThat(client.replies()).isEqualTo(":1|:0|-ERR No such client");
    assertThat(other.closed).isTrue();
  }

  @Test
  void subscribersAreKilledByTheirType() {
    ProxyHarness.FakeClient subscriber = proxy.client();
    proxy.topology(ProxyHarness.topology(1, 9, 1));
    subscriber.send("SUBSCRIBE a");
    proxy.accept();
    proxy.messages(0).reply(">3|$9|subscribe|$1|a|:1");
    client.send("CLIENT KILL TYPE normal", "CLIENT KILL TYPE pubsub");
    assertThat(client.replies()).isEqualTo(":0|:1");
    assertThat(subscriber.closed).isTrue();
  }

  @Test
  void selectRejectsAnInvalidDatabaseIndex() {
    client.send("SELECT 16", "SELECT x", "SELECT 2147483648", "SELECT 15");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR DB index is out of range|-ERR value is not an integer or out of range"
                + "|-ERR value is out of range, value must between -2147483648 and 2147483647"
                + "|+OK");
  }

  @Test
  void nodeAdminCommandsAreRejectedWithAReason() {
    proxy.topology(topology(1, 1, 1));
    client.send("REPLICAOF a 1", "SHUTDOWN", "DEBUG RELOAD");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR REPLICAOF is not possible through the proxy: the sentinels choose the"
                + " masters|-ERR SHUTDOWN is not possible through the proxy: the sentinels"
                + " choose the masters|-ERR DEBUG is not possible through the proxy: send it"
                + " directly to the shard masters: 127.0.0.1:1001");
    assertThat(proxy.links).isEmpty();
  }

  /** A Redis replica falls back to SYNC when PSYNC fails, and logs this error. */
  @Test
  void aReplicaIsReferredToTheMasters() {
    proxy.topology(topology(2, 1, 1));
    client.send("REPLCONF listening-port 6380").replies();
    client.send("SYNC");
    assertThat(client.replies())
        .isEqualTo(
            "-ERR SYNC is not possible through the proxy: send it directly to the shard"
                + " masters: 127.0.0.1:1001, 127.0.0.1:1002");
  }

  @Test
  void monitorShowsOtherClientsCommandsAndRedactsPasswords() {
    proxy.topology(topology(1, 1, 1));
    ProxyHarness.FakeClient monitor = proxy.client();
    monitor.send("MONITOR");
    proxy.accept();
    client.send("SELECT 3", "SET k \"v\"", "AUTH word", "CONFIG GET save");
    assertThat(monitor.replies())
        .isEqualTo(
            "+OK|+1000.000000 [0 127.0.0.1:5] \"SELECT\" \"3\""
                + "|+1000.000000 [3 127.0.0.1:5] \"SET\" \"k\" \"\\\"v\\\"\""
                + "|+1000.000000 [3 127.0.0.1:5] \"AUTH\" \"(redacted)\"");
    assertThat(proxy.client().send("CLIENT LIST").replies()).contains(" flags=O ");
    monitor.send("RESET");
    monitor.replies();
    client.send("PING");
    assertThat(monitor.replies()).isEmpty();
  }

  @Test
  void theKeyspaceIsSummedOverShards() {
    proxy.topology(topology(2, 1, 1));
    client.send("INFO keyspace");
    proxy.accept();
    String first = "# Keyspace\r\ndb0:keys=2,expires=1,avg_ttl=100\r\n";
    String second =
        "# Keyspace\r\ndb0:keys=3,expires=1,avg_ttl=300\r\ndb4:keys=1,expires=0,avg_ttl=0\r\n";
    proxy.link(0).reply("$" + first.length() + "|" + first);
    proxy.link(1).reply("$" + second.length() + "|" + second);
    assertThat(client.replies())
        .contains("# Keyspace|db0:keys=5,expires=2,avg_ttl=200|db4:keys=1,expires=0,avg_ttl=0");
  }

  @Test
  void aClientIsCountedOnceHoweverManyShardsItUses() {
    proxy.topology(topology(2, 1, 1));
    proxy.client().send("BLPOP foo bar 0");
    proxy.accept();
    proxy.link(0).reply("+WAITING");
    proxy.link(1).reply("+WAITING");
    client.send("INFO clients cluster");
    String info =
        "# Clients\r\nblocked_clients:1\r\npubsub_clients:1\r\nwatching_clients:1\r\n"
            + "# Cluster\r\ncluster_enabled:1\r\n";
    proxy.link(0).reply("$" + info.length() + "|" + info);
    proxy.link(1).reply("$" + info.length() + "|" + info);

    assertThat(client.replies())
        .contains("|blocked_clients:1|pubsub_clients:0|watching_clients:0|", "cluster_enabled:0");
  }

  /** Clients such as Redisson wait for the reported number of replicas. */
  @Test
  void infoReportsTheLowestReplicaCount() {
    proxy.topology(topology(2, 1, 1));
    client.send("INFO replication");
    proxy.accept();
    for (int shard = 0; shard < 2; shard++) {
      String info =
          "# Replication\r\nconnected_slaves:"
              + (2 - shard)
              + "\r\nmaster_repl_offset:100\r\nrepl_backlog_active:1\r\n";
      proxy.link(shard).reply("$" + info.length() + "|" + info);
    }
    assertThat(client.replies())
        .contains("# Replication|role:master")
        .endsWith("connected_slaves:1|master_repl_offset:200|repl_backlog_active:1|");
  }

  @Test
  void appliesBackpressureToAClientThatDoesNotRead() {
    proxy.topology(topology(1, 1, 1));
    client.writable = false;
    client.send("PING", "GET a");
    assertThat(client.reading).isFalse();
    assertThat(client.replies()).isEmpty();
    client.writable = true;
    client.session.onWritable();
    proxy.iterate();
    proxy.accept();
    assertThat(client.replies()).isEqualTo("+PONG");
    assertThat(client.reading).isTrue();
  }

  @Test
  void limitsTheCommandsInFlightPerClient() {
    proxy.topology(topology(1, 1, 1));
    proxy.exchange(client, "GET a", 0, "$-1");
    int first = InFlightWindow.FIRST_COMMANDS;
    String[] many = new String[first + 5];
    java.util.Arrays.fill(many, "GET a");
    client.send(many);
    assertThat(client.reading).isFalse();
    UpstreamConnection upstream = (UpstreamConnection) proxy.link(0).upstream;
    assertThat(upstream.inFlightCount()).isEqualTo(first + 1);
    proxy.link(0).reply("$-1");
    assertThat(client.reading).isFalse();
    assertThat(upstream.inFlightCount() + upstream.unsentCount()).isEqualTo(first + 2);
    proxy.link(0).reply("$-1", "$-1");
    assertThat(client.reading).isTrue();
  }

  @Test
  void commandCountIsForwardedToAShard() {
    client.send("COMMAND COUNT");
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS);
    assertThat(client.replies()).startsWith("-LOADING");
    proxy.topology(topology(2, 1, 1));
    client.send("COMMAND COUNT");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("COMMAND COUNT");
    proxy.link(0).reply(":99");
    assertThat(client.replies()).isEqualTo(":99");
  }

  @Test
  void anHttpRequestClosesTheConnection() {
    client.send("POST / HTTP/1.1");
    assertThat(client.closed).isTrue();
    assertThat(client.replies()).isEmpty();
  }
}
