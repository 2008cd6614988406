package io.vedette.node.subsystem.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.AnnouncedAddress;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.ClusterStatus.CopyStatus;
import io.vedette.control.message.ClusterStatus.NodeAddress;
import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.process.NodeDirectives;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class ClusterRepliesTest {
  private static final SlotSet FIRST =
      SlotSet.of(List.of(new SlotRange(0, 99), new SlotRange(200, 200)));

  private final ClusterMap map =
      new ClusterMap(
          "vedette",
          new Topology(
              new TopologyVersion(9, 1),
              List.of(
                  new Shard("shard-0", FIRST, 7, "b", 1, List.of(copy("a", 1), copy("b", 1))),
                  new Shard(
                      "shard-1",
                      SlotSet.even(0, 1).without(FIRST),
                      8,
                      "a",
                      1,
                      List.of(copy("a", 2), copy("b", 2))))));
  private final ConfigSet config = new ConfigSet(CopyDirectives.with(NodeDirectives.all()));
  private final EndpointDirectory directory = new EndpointDirectory("a", config);
  private final Socket socket = new Socket();
  private Session client = new Session(1, "10.0.0.9:1", "10.0.0.1:1", 0, socket);
  private final ClusterReplies replies =
      new ClusterReplies(
          map,
          new Known(),
          node -> directory.endpoint(map.topology(), node.shard(), node.location(), client));

  private static final class Socket implements ClientSocket {
    private boolean isEncrypted;

    @Override
    public boolean isEncrypted() {
      return isEncrypted;
    }

    @Override
    public boolean isWritable() {
      return true;
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {}

    @Override
    public void close() {}

    @Override
    public void abort() {}
  }

  private void set(String pairs) throws InvalidValueException {
    config.change(List.of(pairs.split(" ")), false);
  }

  private void report(AnnouncedAddress ofB, CopyStatus... copies) {
    directory.onStatus(
        new ClusterStatus(
            new Endpoint("s", 1), List.of(new NodeAddress("b", ofB)), List.of(copies)));
  }

  private static CopyLocation copy(String node, int port) {
    String host = node.equals("a") ? "10.0.0.1" : "host-b";
    return new CopyLocation(node, new Endpoint(host, port), new Endpoint(host, 9));
  }

  /**
   * The state as seen by the first shard's copy on node a. The second shard's copy on node b is
   * down.
   */
  private final class Known implements ClusterReplies.Knowledge {
    @Override
    public boolean isSelf(ClusterNode node) {
      return node.name().equals("a") && node.location().endpoint().port() == 1;
    }

    @Override
    public boolean isDown(ClusterNode node) {
      return node.name().equals("b") && node.location().endpoint().port() == 2;
    }

    @Override
    public long offset(ClusterNode node) {
      return directory.offsetBytes(node.shard().name(), node.name());
    }

    @Override
    public boolean hasSynced(ClusterNode node) {
      return directory.hasSynced(node.shard().name(), node.name());
    }

    @Override
    public boolean isPlain() {
      return true;
    }

    @Override
    public boolean isEncrypted() {
      return true;
    }
  }

  private String id(int shard, int copy) {
    return map.nodesOf(map.topology().shards().get(shard)).get(copy).id();
  }

  private String written(BiConsumer<ClusterReplies, ReplyBuffer> what) {
    ReplyBuffer reply = new ReplyBuffer();
    what.accept(replies, reply);
    String text = new String(reply.toByteArray(), StandardCharsets.US_ASCII);
    return text.replaceAll("\\$\\d+\r\n", "").replace("\r\n", " ").strip();
  }

  @Test
  void zonesAreReportedAsInValkey() {
    Shard first = map.topology().shards().getFirst();
    Topology zoned = map.topology().with(first.withCopy(first.masterCopy().withZone("z")));
    ClusterReplies labeled =
        new ClusterReplies(
            new ClusterMap("vedette", zoned),
            new Known(),
            node -> directory.endpoint(zoned, node.shard(), node.location(), client));
    assertThat(written((_, reply) -> labeled.shards(reply)))
        .containsOnlyOnce("availability-zone")
        .contains("health online availability-zone z");
    assertThat(written((_, reply) -> labeled.slots(reply))).contains("availability-zone z");
  }

  @Test
  void aNodeKeepsItsId() {
    assertThat(id(0, 0)).hasSize(40).isEqualTo("d4acd1cd261002187b1d727b884e838146598379");
  }

  @Test
  void clusterNodesUsesTheRedisLineFormat() {
    assertThat(replies.nodes(5))
        .isEqualTo(
            id(0, 0)
                + " host-b:1@9,host-b master - 0 5 7 connected 0-99 200\n"
                + id(0, 1)
                + " 10.0.0.1:1@9 myself,slave "
                + id(0, 0)
                + " 0 0 7 connected\n"
                + id(1, 0)
                + " 10.0.0.1:2@9 master - 0 5 8 connected 100-199 201-16383\n"
                + id(1, 1)
                + " host-b:2@9,host-b slave,fail "
                + id(1, 0)
                + " 0 0 8 disconnected\n");
  }

  @Test
  void slotsAreInOrderAndHaveNoReplicaThatIsDown() {
    String first =
        "*4 host-b :1 " + id(0, 0) + " *2 hostname host-b *4 10.0.0.1 :1 " + id(0, 1) + " *0";
    String second = "*4 10.0.0.1 :2 " + id(1, 0) + " *0";
    assertThat(written(ClusterReplies::slots))
        .isEqualTo(
            "*4 *4 :0 :99 "
                + first
                + " *3 :100 :199 "
                + second
                + " *4 :200 :200 "
                + first
                + " *3 :201 :16383 "
                + second);
  }

  @Test
  void clusterShardsReportsTheRoleOffsetAndHealthOfNodes() {
    report(AnnouncedAddress.NONE, new CopyStatus("shard-1", "b", true, 42));
    assertThat(written(ClusterReplies::shards))
        .startsWith(
            "*2 *4 slots *4 :0 :99 :200 :200 nodes *2 *18 id " + id(0, 0) + " port :1 tls-port :1")
        .contains("role replica replication-offset :0 health loading")
        .endsWith(
            "endpoint host-b hostname host-b role replica replication-offset :42 health fail");
  }

  @Test
  void aReplicaIsUsableOnlyOnceItHasSynced() {
    report(AnnouncedAddress.NONE, new CopyStatus("shard-0", "a", false, 7));
    assertThat(written(ClusterReplies::slots)).doesNotContain(id(0, 1));
    assertThat(written(ClusterReplies::shards)).contains(":7 health loading");
    assertThat(replies.nodes(5)).contains(" 0 0 7 disconnected\n");
    report(AnnouncedAddress.NONE, new CopyStatus("shard-0", "a", true, 8));
    assertThat(written(ClusterReplies::slots)).contains(id(0, 1));
    assertThat(written(ClusterReplies::shards)).contains(":8 health online");
    assertThat(replies.nodes(5)).contains(" 0 0 7 connected\n");
    directory.onTopology(map.topology().with(map.topology().shards().getFirst().withoutCopy("a")));
    directory.onTopology(map.topology());
    assertThat(written(ClusterReplies::slots)).as("added again").doesNotContain(id(0, 1));
  }

  @Test
  void announcedAddressesReplaceInternalOnes() throws Exception {
    set("cluster-announce-ip 192.0.2.1 cluster-announce-port 100 cluster-announce-bus-port 99");
    report(new AnnouncedAddress("192.0.2.2", "", "", 200, 300, 0));
    assertThat(replies.nodes(5))
        .contains(
            " 192.0.2.1:100@99 ", " 192.0.2.1:101@99 ", " 192.0.2.2:200@9 ", " 192.0.2.2:201@9 ");
    assertThat(written(ClusterReplies::shards))
        .contains("port :201 tls-port :301 ip 192.0.2.2 endpoint 192.0.2.2 role")
        .doesNotContain("host-b", "10.0.0.1");
    assertThat(written(ClusterReplies::slots)).contains("192.0.2.2 :200", "192.0.2.1 :101");
    socket.isEncrypted = true;
    assertThat(written(ClusterReplies::slots)).contains("192.0.2.2 :300", "192.0.2.1 :101");
  }

  /** Otherwise, a replica would redirect clients to itself. */
  @Test
  void anAddressThatTwoCopiesAnnounceIsNotUsed() throws Exception {
    set("cluster-clients yes cluster-announce-ip 192.0.2.1");
    report(new AnnouncedAddress("192.0.2.1", "", "", 0, 0, 0));
    assertThat(replies.nodes(5)).contains(" 10.0.0.1:1@9", " host-b:1@9").doesNotContain("192.0.2");
    assertThat(directory.ownAddressWarning(map.topology())).contains("same address");
    report(new AnnouncedAddress("192.0.2.1", "", "", 200, 0, 0));
    assertThat(replies.nodes(5)).contains(" 192.0.2.1:1@9", " 192.0.2.1:200@9");
    assertThat(directory.ownAddressWarning(map.topology())).isEmpty();
  }

  @Test
  void thePreferredEndpointComesFirstAndTheOtherNamesAreMetadata() throws Exception {
    report(new AnnouncedAddress("192.0.2.2", "", "b.example", 0, 0, 0));
    set("cluster-preferred-endpoint-type hostname");
    assertThat(written(ClusterReplies::slots))
        .contains(
            "b.example :1 " + id(0, 0) + " *2 ip 192.0.2.2", "10.0.0.1 :2 " + id(1, 0) + " *0");
    set("cluster-preferred-endpoint-type unknown-endpoint");
    assertThat(written(ClusterReplies::slots))
        .contains("$-1 :1 " + id(0, 0) + " *4 ip 192.0.2.2 hostname b.example");
  }

  @Test
  void valkeysClientDirectivesTakePrecedence() throws Exception {
    set("cluster-announce-ip 10.1.1.1 cluster-announce-client-ipv4 192.0.2.1");
    set("cluster-announce-port 100 cluster-announce-client-port 200");
    set("cluster-announce-client-ipv6 2001:db8::1");
    assertThat(replies.nodes(5)).contains(" 192.0.2.1:201@9 ");
    client = new Session(2, "[2001:db8::9]:1", "[2001:db8::1]:1", 0, socket);
    assertThat(replies.nodes(5)).contains(" 2001:db8::1:201@9 ");
  }

  @Test
  void anUnusableAnnouncedAddressCausesAWarning() throws Exception {
    assertThat(directory.ownAddressWarning(map.topology())).isEmpty();
    set("cluster-announce-port 65535");
    assertThat(directory.ownAddressWarning(map.topology())).contains("cluster-clients");
    set("cluster-clients yes");
    assertThat(directory.ownAddressWarning(map.topology())).contains("too high for 2 shards");
    assertThat(replies.nodes(5)).contains(" 10.0.0.1:65535@9 ", " 10.0.0.1:2@9 ");
  }
}
