package io.vedette.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.vedette.control.message.Announce;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.subsystem.control.HeartbeatResponders;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.StoredTopology;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NodeActorTest {
  private static final Endpoint CONTROL = new Endpoint("127.0.0.1", 17000);
  private static final Endpoint SENTINEL = new Endpoint("127.0.0.1", 36379);

  private final ActorTestKit kit = ActorTestKit.create("node");
  private final TestProbe<String> happened = kit.createTestProbe(String.class);
  private final TestProbe<ToSentinel> sent = kit.createTestProbe(ToSentinel.class);
  private final TestProbe<String> awaited = kit.createTestProbe(String.class);
  private final AtomicInteger startedCopies = new AtomicInteger();
  private volatile boolean losesNewPorts;
  private volatile boolean isTaken;
  private volatile boolean isLeaving;

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** Returns a fake copy that reports its calls to the test probe. */
  private HostedCopy copy(String shard) {
    return new HostedCopy(
        message -> happened.getRef().tell(shard + " told"),
        new HostedCopy.Port() {
          @Override
          public void awaitOpen() throws IOException {
            awaited.getRef().tell(shard + " after " + startedCopies + " starts");
            if (losesNewPorts) {
              throw new IOException("the port is taken");
            }
          }

          @Override
          public void open() throws IOException {
            if (isTaken) {
              throw new IOException("the port is taken");
            }
            happened.getRef().tell(shard + " opened");
          }

          @Override
          public void close() {
            happened.getRef().tell(shard + " closed");
          }
        });
  }

  private static TopologyUpdate shards(int count, long epoch) {
    List<Shard> shards =
        IntStream.range(0, count)
            .mapToObj(k ->
                new Shard(
                    "shard-" + k,
                    SlotSet.even(k, count),
                    epoch,
                    "node-0",
                    1,
                    List.of(new CopyLocation("node-0", new Endpoint("127.0.0.1", 7000), CONTROL))))
            .toList();
    return atLevel(new Topology(new TopologyVersion(epoch, 1), shards), FeatureLevel.SUPPORTED);
  }

  private static TopologyUpdate atLevel(Topology topology, FeatureLevel level) {
    return new TopologyUpdate(
        CONTROL, topology.withSentinels(SentinelGroup.NONE.withFeatureLevel(level)));
  }

  @Test
  void aNodeIgnoresASentinelThatHasMissedTheRaiseOfAnObsoleteLevel() {
    ActorRef<NodeActor.Command> node = spawn();

    node.tell(new NodeActor.Received(atLevel(shards(2, 1).topology(), new FeatureLevel(4))));
    node.tell(new NodeActor.Received(shards(1, 2)));

    awaited.expectMessage("shard-0 after 1 starts");
  }

  @Test
  void aNodeStopsWithoutStartingACopyIfTheLevelStaysObsolete() {
    ActorRef<NodeActor.Command> node = spawn();
    TopologyUpdate update = atLevel(shards(1, 1).topology(), new FeatureLevel(4));
    Cancellable repeated =
        kit.scheduler()
            .scheduleWithFixedDelay(
                Duration.ZERO,
                Duration.ofMillis(100),
                () -> node.tell(new NodeActor.Received(update)),
                kit.system().executionContext());

    happened.expectTerminated(node, Duration.ofMinutes(1));

    repeated.cancel();
    assertThat(startedCopies).hasValue(0);
  }

  private ActorRef<NodeActor.Command> spawn() {
    NodeIdentity identity = new NodeIdentity(CONTROL, "db", "node-0", 1, "127.0.0.1", 7000, "");
    return kit.spawn(
        NodeActor.create(
            identity,
            new SentinelDirectory(List.of(SENTINEL)),
            () -> Set.of(SENTINEL),
            new HeartbeatResponders((_, message) -> sent.getRef().tell(message)),
            (context, shard, index, role) -> {
              happened.getRef().tell(shard.name() + " started");
              startedCopies.incrementAndGet();
              return copy(shard.name());
            },
            new NodeActor.Stay() {
              @Override
              public boolean mustLeave() {
                return isLeaving;
              }

              @Override
              public void end() {
                happened.getRef().tell("end");
              }
            },
            new StoredTopology(identity, LwwStore.NONE),
            new EndpointDirectory("node-0", new ConfigSet(Directives.of())),
            _ -> {}));
  }

  @Test
  void aStoppingNodeAsksForAHandoverAndRepliesWhenItHasNoMaster() {
    ActorRef<NodeActor.Command> node = spawn();
    Topology alone = shards(1, 1).topology();
    CopyLocation other = new CopyLocation("node-1", new Endpoint("127.0.0.1", 7100), CONTROL);
    Topology replicated = alone.with(alone.shards().getFirst().withCopy(other));
    node.tell(new NodeActor.Received(new TopologyUpdate(SENTINEL, replicated)));

    CompletableFuture<Done> handedOver =
        NodeActor.requestNodeHandover(node, 60_000, kit.scheduler()).toCompletableFuture();
    ToSentinel message;
    do {
      message = sent.receiveMessage();
    } while (!(message instanceof Announce announce && announce.leaving()));
    assertThat(handedOver).isNotDone();

    node.tell(new NodeActor.Received(new TopologyUpdate(SENTINEL, withoutThisNode(2))));
    assertThat(handedOver).succeedsWithin(Duration.ofSeconds(30));
  }

  @Test
  void aNodeStartsAllCopiesBeforeItWaitsForTheirPorts() {
    spawn().tell(new NodeActor.Received(shards(3, 1)));

    assertThat(awaited.receiveMessage()).isEqualTo("shard-0 after 3 starts");
  }

  @Test
  void aServingNodeRetriesThePortOfANewCopy() {
    ActorRef<NodeActor.Command> node = spawn();
    node.tell(new NodeActor.Received(shards(1, 1)));
    expect("shard-0 started");
    node.tell(new NodeActor.Received(shards(1, 2)));
    expect("shard-0 told");

    losesNewPorts = true;
    node.tell(new NodeActor.Received(shards(2, 3)));
    expect("shard-0 told", "shard-1 started", "shard-1 closed");
    expect("shard-0 told", "shard-1 opened", "shard-1 told");
  }

  @Test
  void closesACopyWhileItsShardIsNotInTheTopology() {
    ActorRef<NodeActor.Command> node = spawn();
    node.tell(new NodeActor.Received(shards(2, 1)));
    expect("shard-0 started", "shard-1 started");
    node.tell(new NodeActor.Received(shards(1, 2)));
    expect("shard-0 told", "shard-1 told", "shard-1 closed");
    node.tell(new NodeActor.Received(shards(1, 3)));
    expect("shard-0 told");
    isTaken = true;
    node.tell(new NodeActor.Received(shards(2, 4)));
    expect("shard-0 told");
    isTaken = false;
    // The node retries automatically, and notifies the other copies again.
    String event = happened.receiveMessage();
    while (event.equals("shard-0 told")) {
      event = happened.receiveMessage();
    }
    assertThat(event).isEqualTo("shard-1 opened");
    expect("shard-1 told");
    node.tell(new NodeActor.Received(shards(2, 5)));
    expect("shard-0 told", "shard-1 told");
    isLeaving = true;
    Topology without = withoutThisNode(6);
    node.tell(new NodeActor.Received(new TopologyUpdate(CONTROL, without)));
    expect("shard-0 told", "shard-0 closed", "shard-1 told", "shard-1 closed", "end");
  }

  private static Topology withoutThisNode(long epoch) {
    Topology all = shards(2, epoch).topology();
    CopyLocation other = new CopyLocation("node-1", new Endpoint("127.0.0.1", 7100), CONTROL);
    return all.withShards(
        all.shards().stream()
            .map(
                shard -> shard.withCopy(other).withMaster("node-1", 1, epoch).withoutCopy("node-0"))
            .toList());
  }

  private void expect(String... events) {
    for (String event : events) {
      assertThat(happened.receiveMessage()).isEqualTo(event);
    }
  }
}
