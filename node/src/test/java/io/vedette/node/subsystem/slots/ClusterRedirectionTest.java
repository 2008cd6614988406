package io.vedette.node.subsystem.slots;

import static io.vedette.node.subsystem.slots.MigratingKeysRig.in;
import static io.vedette.node.subsystem.slots.MigratingKeysRig.out;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.AnnouncedAddress;
import io.vedette.control.message.ClusterStatus;
import io.vedette.node.engine.ShardRig.Connection;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.ProxySocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterRedirectionTest {
  private static final String CROSS_SLOT = "-CROSSSLOT Keys in request don't hash to the same slot";

  private final MigratingKeysRig rig = new MigratingKeysRig();
  private final Connection client = rig.shard.connect();

  private static String moved(String key, int port) {
    int slot = KeyPlacement.DEFAULT.slotOf(key.getBytes(StandardCharsets.US_ASCII));
    return "-MOVED " + slot + " 127.0.0.1:" + port;
  }

  private void begin() {
    rig.left();
    rig.redirect();
    rig.lease();
  }

  @Test
  void crossSlotCommandsAreRefusedEvenIfTheShardOwnsAllSlots() {
    begin();
    assertThat(client.send("MSET " + out(0) + " 1 " + out(1) + " 2")).isEqualTo(CROSS_SLOT);
    assertThat(client.send("MGET " + in(0) + " " + in(1))).isEqualTo(CROSS_SLOT);
    assertThat(client.send("SET " + in(0) + " 1")).isEqualTo(moved(in(0), 7001));
    assertThat(client.send("SET " + out(0) + " 1")).isEqualTo("+OK");
    assertThat(client.send("DBSIZE")).isEqualTo(":1");
  }

  @Test
  void aTransactionMustUseASingleSlot() {
    begin();
    client.send("MULTI");
    client.send("SET " + out(0) + " 1");
    client.send("SET " + out(1) + " 1");
    assertThat(client.send("EXEC")).isEqualTo(CROSS_SLOT);
    client.send("MULTI");
    assertThat(client.send("SET " + in(0) + " 1")).isEqualTo(moved(in(0), 7001));
    assertThat(client.send("EXEC")).startsWith("-EXECABORT");
    assertThat(client.send("EXISTS " + out(0))).isEqualTo(":0");
  }

  @Test
  void clusterModeAllowsOnlyDatabaseZero() {
    begin();
    assertThat(client.send("SELECT 0")).isEqualTo("+OK");
    assertThat(client.send("SELECT 1")).isEqualTo("-ERR SELECT is not allowed in cluster mode");
    assertThat(client.send("SWAPDB 0 1")).isEqualTo("-ERR SWAPDB is not allowed in cluster mode");
    assertThat(client.send("MOVE " + out(0) + " 1"))
        .isEqualTo("-ERR MOVE is not allowed in cluster mode");
    String key = "{" + out(0) + "}";
    assertThat(client.send("COPY " + key + "a " + key + "b DB 1"))
        .isEqualTo("-ERR DB index is out of range");
  }

  @Test
  void proxyConnectionsAreExemptFromClusterRestrictions() {
    begin();
    client.client.session().proxy(new ProxySocket("p"));
    assertThat(client.send("SELECT 1")).isEqualTo("+OK");
    assertThat(client.send("MSET " + out(0) + " 1 " + out(1) + " 2")).isEqualTo("+OK");
  }

  @Test
  void aMasterWithoutALeaseSaysThatTheClusterIsDown() {
    rig.left();
    rig.redirect();
    rig.passMs(2_000);
    assertThat(client.send("GET " + out(0))).isEqualTo("-CLUSTERDOWN The cluster is down");
    assertThat(client.send("PING")).isEqualTo("+PONG");
  }

  @Test
  void aReplicaServesReadsOnlyToClientsThatSentReadonly() {
    begin();
    rig.replaced();
    rig.synced();
    assertThat(client.send("GET " + out(0))).isEqualTo(moved(out(0), 7002));
    client.client.session().readsReplicas(true);
    assertThat(client.send("GET " + out(0))).isEqualTo("$-1");
    assertThat(client.send("SET " + out(0) + " 1")).isEqualTo(moved(out(0), 7002));
    assertThat(client.send("SPUBLISH " + out(0) + " 1")).isEqualTo(moved(out(0), 7002));
  }

  @Test
  void aReplicaWithoutDataRedirectsReadsAndRefusesThoseWithoutKeys() {
    rig.joined();
    rig.redirect();
    client.client.session().readsReplicas(true);
    assertThat(client.send("GET " + out(0))).isEqualTo(moved(out(0), 7002));
    assertThat(client.send("SCAN 0")).startsWith("-LOADING");
    assertThat(client.send("PING")).isEqualTo("+PONG");
    rig.synced();
    assertThat(client.send("GET " + out(0))).isEqualTo("$-1");
    assertThat(client.send("DBSIZE")).isEqualTo(":0");
  }

  @Test
  void aRedirectionNamesTheAnnouncedAddress() throws Exception {
    begin();
    AnnouncedAddress address = new AnnouncedAddress("192.0.2.1", "", "db1.example", 30_000, 0, 0);
    rig.directory.onStatus(
        new ClusterStatus(
            new Endpoint("s", 1),
            List.of(new ClusterStatus.NodeAddress("node-1", address)),
            List.of()));
    assertThat(client.send("GET " + in(0))).startsWith("-MOVED").endsWith(" 192.0.2.1:30001");
    rig.nodeConfig.change(List.of("cluster-preferred-endpoint-type", "hostname"), false);
    assertThat(client.send("GET " + in(0))).endsWith(" db1.example:30001");
    rig.nodeConfig.change(List.of("cluster-preferred-endpoint-type", "unknown-endpoint"), false);
    assertThat(client.send("GET " + in(0))).endsWith(" :30001");
  }

  @Test
  void aSlotMoveRedirectsBlockedClientsAndEndsShardSubscriptions() {
    rig.leaving();
    rig.redirect();
    rig.lease();
    assertThat(client.send("BLPOP " + in(0) + " 0")).isEmpty();
    Connection subscriber = rig.shard.connect();
    subscriber.send("SSUBSCRIBE " + in(1));
    rig.left();
    assertThat(client.take()).isEqualTo(moved(in(0), 7001));
    assertThat(subscriber.take())
        .isEqualTo("*3 $12 sunsubscribe $" + in(1).length() + " " + in(1) + " :0");
  }
}
