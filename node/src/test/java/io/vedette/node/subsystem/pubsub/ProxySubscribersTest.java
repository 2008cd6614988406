package io.vedette.node.subsystem.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.store.command.ProxySocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxySubscribersTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ProxySubscribers subscribers = rig.pubSubSubsystem.proxies();

  @BeforeEach
  void succeedTheMasterOfEpochSixWithTwoSubscribedLoops() {
    CommandBatch entry = new CommandBatch();
    entry.addCommand(
        Stream.of("REPLCONF", "capa", "vedette-subscribers:7,11,12")
            .map(word -> word.getBytes(StandardCharsets.US_ASCII))
            .toList());
    rig.copy.keyspace().subscribedProxies().apply(entry, 0);
    apply(6, OptionalLong.empty());
    apply(7, OptionalLong.of(7));
  }

  @ParameterizedTest
  @CsvSource({"7 6, :1", "6 5, :0", "7 5, :0", "0 0, :0"})
  void aReplayIsCompleteOnlyAfterThePredecessorsFence(String marker, String reply) {
    assertThat(replay(11, marker)).isEqualTo(reply);
  }

  @Test
  void waitsForEachLoopThatWasSubscribedOnThePredecessor() {
    replay(11, "7 6");
    replay(13, "7 6");
    assertThat(subscribers.isReplayPending()).isTrue();
    replay(12, "7 6");
    assertThat(subscribers.isReplayPending()).isFalse();
  }

  private String replay(int loopId, String marker) {
    ShardRig.Connection proxy = rig.connect();
    proxy.client.session().proxy(new ProxySocket("proxy"));
    proxy.send("VEDETTE REPLAY BEGIN 5 " + loopId);
    String reply = proxy.send("VEDETTE REPLAY END " + marker);
    rig.fireTimers();
    return reply;
  }

  private void apply(long epoch, OptionalLong masterEpoch) {
    Endpoint address = new Endpoint("127.0.0.1", 1);
    List<CopyLocation> copies = List.of(new CopyLocation("node", address, address));
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), epoch, "node", 1, copies);
    subscribers.onTopology(
        new Topology(new TopologyVersion(epoch, 1), List.of(shard)), shard.name(), masterEpoch, 6);
  }
}
