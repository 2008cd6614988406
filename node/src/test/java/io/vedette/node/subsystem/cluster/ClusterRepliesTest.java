package io.vedette.node.subsystem.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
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
  private final ClusterReplies replies = new ClusterReplies(map, new Known());

  private static CopyLocation copy(String node, int port) {
    String host = node.equals("a") ? "10.0.0.1" : "host-b";
    return new CopyLocation(node, new Endpoint(host, port), new Endpoint(host, 9));
  }

  /** The copy of the first shard on node a answers; that of the second on node b is down. */
  private static final class Known implements ClusterReplies.Knowledge {
    @Override
    public boolean isSelf(ClusterNode node) {
      return node.name().equals("a") && node.endpoint().port() == 1;
    }

    @Override
    public boolean isDown(ClusterNode node) {
      return node.name().equals("b") && node.endpoint().port() == 2;
    }

    @Override
    public long offset(ClusterNode node) {
      return isSelf(node) ? 0 : -1;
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
  void aNodeKeepsItsId() {
    assertThat(id(0, 0)).hasSize(40).isEqualTo("d4acd1cd261002187b1d727b884e838146598379");
  }

  @Test
  void nodesAreLinesAsInRedis() {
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
  void shardsSayWhatIsKnownOfTheirNodes() {
    assertThat(written(ClusterReplies::shards))
        .startsWith(
            "*2 *4 slots *4 :0 :99 :200 :200 nodes *2 *16 id " + id(0, 0) + " port :1 tls-port :1")
        .contains("role replica replication-offset :0 health loading")
        .endsWith("endpoint host-b hostname host-b role replica health fail");
  }
}
