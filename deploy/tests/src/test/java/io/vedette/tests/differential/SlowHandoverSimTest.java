package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a subscriber misses nothing when handovers and reshards overlap on slow machines.
 * {@link OneServerSimIT} runs such operations one at a time, on a fast network.
 */
@ExtendWith(QuietServerLogs.class)
class SlowHandoverSimTest {
  private static final int DEFAULT_SEEDS = 5;
  private static final int ROUNDS = 8;

  /** The channels without a hash tag share one order. The others are spread over the shards. */
  private static final List<String> CHANNELS =
      List.of(
          "news:0", "news:1", "news:2", "{news:3}", "{news:4}", "{news:5}", "{news:6}", "{news:7}");

  private static final int PUBLISH_PERIOD_MS = 15;
  private static final long TIMEOUT_MS = 60_000;
  private static final String EXPIRED = "__keyevent@0__:expired";
  private static final String MISSED = "__keyevent@0__:keymiss";

  @Test
  void everyAcknowledgedMessageArrivesOnceAndInOrder() {
    runSeeds(Run::run);
  }

  @Test
  void afterAFailureASubscriberHasEveryMessageOrIsDisconnected() {
    runSeeds(Run::runWithFailure);
  }

  @Test
  void aSubscriberThatMissedMessagesOfARecreatedShardIsDisconnected() {
    Run run = new Run();
    run.start();
    run.subscriberProxy.freeze();
    IntStream.of(4, 3).forEach(run::reshard);
    run.cluster.sentinels().getFirst().requestReshard(4);
    run.await(() -> run.cluster.topology().shards().size() == 4);
    run.settle();
    assertThat(run.subscriber.isClosed()).isTrue();
  }

  private static void runSeeds(Consumer<Run> scenario) {
    SimSeeds.run(
        "SlowHandoverSimTest",
        DEFAULT_SEEDS,
        (scheduler, log) -> scenario.accept(new Run(scheduler, log, "cluster-clients no")));
  }

  @ParameterizedTest
  @ValueSource(ints = {800, 3_000})
  void aProxyWithAStaleTopologyLosesNoMessageInTwoQuickHandovers(int delayMs) {
    Run run = new Run();
    run.start();
    run.delayTopologies(delayMs);
    for (int i = 0; i < 2; i++) {
      run.handOver();
      run.scheduler.runFor(200);
    }
    run.finish();
  }

  @Test
  void aProxyWithAStaleTopologyGetsTheFirstMessagesOfANewShard() {
    Run run = new Run();
    run.start();
    run.delayTopologies(2_500);
    run.cluster.sentinels().getFirst().requestReshard(4);
    run.await(() -> run.cluster.topology().hasMoved());
    run.scheduler.runFor(500);
    run.finish();
  }

  @Test
  void aProxyWithAStaleTopologyGetsNoDuplicateWithClusterClientsOn() {
    Run run = new Run("cluster-clients yes");
    run.start();
    run.delayTopologies(800);
    run.handOver();
    run.scheduler.runFor(500);
    run.finish();
  }

  @Test
  void aCacheLosesNoKeyMissEventInAHandover() {
    Run run = new Run("confirm-reads no");
    run.start();
    run.readMissingKeys();
    run.handOver();
    run.finish();
  }

  @Test
  void messagesStayInOrderWhenASlotMovesFromASlowShard() {
    Run run = new Run();
    run.start();
    SimNode source = run.cluster.node(run.cluster.topology().shards().getLast().master());
    run.network.delay(source, run.subscriberProxy, 400);
    run.reshard(2);
    run.finish();
  }

  private record Message(String channel, String payload) {}

  private static final class Run {
    private final Scheduler scheduler;
    private final SimApplication application;
    private final SimCluster cluster;
    private final SimNetwork network;
    private final SimProxy subscriberProxy;
    private final List<String> log;
    private final Bystanders bystanders;
    private final TransactionPublishers transactions;

    /** The message that each unanswered command causes. */
    private final Queue<Message> unanswered = new ArrayDeque<>();

    private final Map<String, List<String>> acknowledged = new TreeMap<>();
    private final Map<String, List<String>> received = new TreeMap<>();
    private SimByteConnection subscriber;
    private boolean isPublishing = true;
    private int sent;

    Run(String directives) {
      this(new Scheduler(1), new ArrayList<>(), directives);
    }

    Run() {
      this("cluster-clients no");
    }

    Run(Scheduler scheduler, List<String> log, String directives) {
      this.log = log;
      this.scheduler = scheduler;
      String policy =
          scheduler.pick(SimSeeds.choices("sim.policies", List.of("in-sync", "majority")));
      // A message keeps its order only for this time, and consecutive delays can exceed a shorter
      // one.
      long parkTimeoutMs = ProxyDirectives.PARK_TIMEOUT.defaultValue();
      application =
          new SimApplication(
              scheduler,
              3,
              directives + " appendonly yes confirm-writes " + policy,
              proxy -> proxy.setParkTimeoutMs(parkTimeoutMs));
      cluster = application.cluster;
      network = application.clients.network();
      transactions = new TransactionPublishers(scheduler);
      bystanders = new Bystanders(cluster);
      subscriberProxy = cluster.proxies().getLast();
      subscriberProxy.closeSubscribersOnLoss();
      log.add("confirm-writes " + policy);
    }

    void start() {
      application.connectWriterToProxy();
      application.writer.call("CONFIG SET notify-keyspace-events Exm");
      subscribe();
      scheduler.runFor(1_000);
      application.writer.setListener(this::onReply);
      application.clients.every(PUBLISH_PERIOD_MS, this::publish);
      transactions.start(application);
      scheduler.runFor(500);
    }

    void run() {
      bystanders.start();
      start();
      changeOtherSubscriptions();
      for (int round = 0; round < ROUNDS; round++) {
        requestOperation();
        scheduler.runFor(scheduler.random().nextInt(1, 400));
        slowDown();
        slowDownSubscriber();
        scheduler.runFor(scheduler.random().nextInt(1, 200));
        requestOperation();
        scheduler.runFor(scheduler.random().nextInt(300, 1_200));
        heal();
        scheduler.runFor(scheduler.random().nextInt(300, 1_000));
      }
      finish();
      bystanders.finish();
    }

    void runWithFailure() {
      bystanders.start();
      start();
      requestOperation();
      scheduler.runFor(scheduler.random().nextInt(1, 600));
      fail();
      settle();
      if (!subscriber.isClosed()) {
        transactions.check();
        acknowledged.forEach(this::check);
      }
      bystanders.finish();
    }

    void reshard(int shards) {
      cluster.sentinels().getFirst().requestReshard(shards);
      await(() ->
          cluster.topology().shards().size() == shards && cluster.topology().moves().isEmpty());
    }

    void finish() {
      settle();
      assertThat(subscriber.isClosed()).as("the proxy has reported a loss").isFalse();
      transactions.check();
      acknowledged.forEach(this::check);
    }

    void settle() {
      heal();
      isPublishing = false;
      transactions.stop();
      assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("the cluster settles").isTrue();
      scheduler.runFor(3_000);
      assertThat(unanswered).as("unanswered commands").isEmpty();
    }

    private void heal() {
      network.heal();
      subscriberProxy.thaw();
    }

    /** Repeats the request, because the sentinels cancel a handover that has to wait. */
    void handOver() {
      String master = cluster.topology().shards().getFirst().master();
      BooleanSupplier isDone =
          () -> !cluster.topology().shards().getFirst().master().equals(master);
      for (int i = 0; i < 5 && !isDone.getAsBoolean(); i++) {
        cluster.sentinels().getFirst().requestFailover("shard-0");
        scheduler.runUntil(isDone, 2_000);
      }
      await(isDone);
    }

    /** Injects a failure that can exceed every time limit, while the operations continue. */
    void fail() {
      SimNode node = scheduler.pick(cluster.nodes());
      int kind = scheduler.random().nextInt(4);
      switch (kind) {
        case 0 -> node.kill();
        case 1 -> subscriberProxy.freeze();
        case 2 -> network.block(node, subscriberProxy);
        default -> cluster.sentinels().forEach(it -> network.block(it, subscriberProxy));
      }
      note("failure " + kind + " with " + node.host());
      for (int i = scheduler.random().nextInt(1, 8); i > 0; i--) {
        requestOperation();
        scheduler.runFor(scheduler.random().nextInt(200, 4_000));
      }
      if (!node.isAlive()) {
        node.start();
      }
    }

    void await(BooleanSupplier condition) {
      assertThat(scheduler.runUntil(condition, TIMEOUT_MS)).as("the operation finishes").isTrue();
    }

    /** Makes the subscriber's proxy learn of each change later than the publisher's. */
    void delayTopologies(int delayMs) {
      cluster.sentinels().forEach(it -> network.delay(it, subscriberProxy, delayMs));
    }

    private void subscribe() {
      subscriber = new SimByteConnection(application.clients, subscriberProxy.address());
      subscriber.call("SUBSCRIBE " + EXPIRED);
      subscriber.call("SUBSCRIBE " + MISSED);
      CHANNELS.forEach(channel -> subscriber.call("SUBSCRIBE " + channel));
      subscriber.call("PSUBSCRIBE " + TransactionPublishers.PATTERN);
      subscriber.setListener(frame -> onMessage(frame.items()));
    }

    private void onMessage(List<RespReply> items) {
      if (items.getFirst().text().equals("pmessage")) {
        transactions.onMessage(items.get(2).text(), items.get(3).text());
      } else {
        add(received, new Message(items.get(1).text(), items.get(2).text()));
      }
    }

    /** Keeps requests in flight on the connections that carry the subscriber's messages. */
    private void changeOtherSubscriptions() {
      SimByteConnection other =
          new SimByteConnection(application.clients, subscriberProxy.address());
      other.setListener(_ -> {});
      List<String> commands = List.of("SUBSCRIBE other", "SUBSCRIBE news:0", "UNSUBSCRIBE");
      application.clients.every(
          scheduler.pick(List.of(10, 100, 10_000)), () -> other.send(scheduler.pick(commands)));
    }

    void readMissingKeys() {
      application.clients.every(
          1,
          () -> {
            if (isPublishing) {
              String key = "missing-" + scheduler.nowMs();
              unanswered.add(new Message(MISSED, key));
              application.writer.send("GET " + key);
            }
          });
    }

    private void publish() {
      if (isPublishing) {
        String channel = CHANNELS.get(sent++ % CHANNELS.size());
        String payload = "at-" + scheduler.nowMs();
        unanswered.add(new Message(channel, payload));
        application.writer.send("PUBLISH " + channel + " " + payload);
        unanswered.add(new Message(EXPIRED, payload));
        application.writer.send("SET " + payload + " 1 PX 300");
      }
    }

    private void onReply(RespReply reply) {
      Message message = unanswered.remove();
      if (!reply.isError()) {
        add(acknowledged, message);
      }
    }

    private static void add(Map<String, List<String>> byChannel, Message message) {
      String ordered = message.channel.startsWith("news:") ? "news:*" : message.channel;
      byChannel.computeIfAbsent(ordered, _ -> new ArrayList<>()).add(message.payload);
    }

    private void requestOperation() {
      PlannedOperations.requestAny(cluster, scheduler, this::note);
    }

    /** Delays a node's replica acknowledgments or its leases, but not enough for a failover. */
    private void slowDown() {
      SimNode node = scheduler.pick(cluster.nodes());
      boolean delaysLeases = scheduler.random().nextInt(3) == 0;
      int delayMs = scheduler.random().nextInt(10, delaysLeases ? 300 : 1_400);
      List<? extends SimProcess> senders = delaysLeases ? cluster.sentinels() : cluster.nodes();
      senders.stream().filter(it -> it != node).forEach(it -> network.delay(it, node, delayMs));
      note((delaysLeases ? "sentinels" : "nodes") + " to " + node.host() + ": " + delayMs + " ms");
    }

    private void slowDownSubscriber() {
      SimNode node = scheduler.pick(cluster.nodes());
      int kind = scheduler.random().nextInt(6);
      switch (kind) {
        case 0 -> subscriberProxy.freeze();
        case 1 -> network.delay(node, subscriberProxy, scheduler.random().nextInt(10, 800));
        case 2 -> delayTopologies(scheduler.random().nextInt(10, 2_000));
        case 3 -> cluster.sentinels().forEach(it -> network.block(it, subscriberProxy));
        case 4 -> network.block(node, subscriberProxy);
        default -> {}
      }
      note("subscriber delay " + kind + " with " + node.host());
    }

    private void note(String event) {
      log.add(scheduler.nowMs() + " ms: " + event);
    }

    private void check(String channel, List<String> wanted) {
      List<String> got = new ArrayList<>(received.getOrDefault(channel, List.of()));
      assertNone("missing on " + channel, wanted.stream().filter(it -> !got.contains(it)));
      Set<String> seen = new HashSet<>();
      assertNone("repeated on " + channel, got.stream().filter(it -> !seen.add(it)));
      if (!channel.equals(EXPIRED) && !channel.equals(MISSED)) {
        // A command that was answered with an error may have published its message.
        got.retainAll(wanted);
        assertNone(
            "out of order on " + channel,
            IntStream.range(0, got.size())
                .filter(i -> !got.get(i).equals(wanted.get(i)))
                .mapToObj(got::get));
      }
    }

    private static void assertNone(String fault, Stream<String> payloads) {
      List<String> all = payloads.toList();
      assertThat(all).withFailMessage("%s: %s", fault, all).isEmpty();
    }
  }
}
