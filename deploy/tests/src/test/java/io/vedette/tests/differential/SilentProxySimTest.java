package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that neither a proxy that hangs nor a worker that has disconnected takes jobs. */
@ExtendWith(QuietServerLogs.class)
class SilentProxySimTest {
  private static final long EXPIRED_MS = 8_000;

  private final Scheduler scheduler = new Scheduler(1);
  private SimApplication application;
  private SimProxy proxy;
  private SimByteConnection writer;

  private void start(String policy) {
    application = new SimApplication(scheduler, 2, "appendonly yes confirm-writes " + policy);
    application.connectWriterToProxy();
    writer = application.writer;
    proxy = application.cluster.proxies().getLast();
  }

  private SimByteConnection connect(SimProxy to, String... commands) {
    SimByteConnection client = new SimByteConnection(application.clients, to.address());
    Stream.of(commands).forEach(client::send);
    scheduler.runFor(100);
    client.takeAll();
    return client;
  }

  @ParameterizedTest
  @ValueSource(strings = {"in-sync", "no"})
  void onlyAJobThatIsPushedBeforeTheTimeoutIsLost(String policy) {
    start(policy);
    List<SimByteConnection> workers =
        Stream.generate(() -> connect(proxy, "BLPOP jobs 0")).limit(4).toList();
    proxy.freeze();
    writer.call("RPUSH jobs early");
    SimByteConnection moved = connect(application.cluster.proxies().getFirst(), "BLPOP jobs 0");
    scheduler.runFor(EXPIRED_MS);
    workers.forEach(SimByteConnection::close);

    writer.call("RPUSH jobs a b c");
    assertThat(moved.await(1).getFirst().items().getLast().text()).isEqualTo("a");
    proxy.thaw();
    scheduler.runFor(500);
    assertThat(writer.call("LRANGE jobs 0 -1").items())
        .map(RespReply::text)
        .containsExactlyInAnyOrder("b", "c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"in-sync", "no"})
  void aProxyThatResumesRegistersItsClientsAgain(String policy) {
    start(policy);
    SimByteConnection worker = connect(proxy, "BLPOP jobs 0");
    SimByteConnection crossShardWorker = connect(proxy, "BLPOP foo bar 0");
    SimByteConnection subscriber = connect(proxy, "SUBSCRIBE news");
    SimByteConnection cache = connect(proxy, "HELLO 3", "CLIENT TRACKING ON BCAST PREFIX cached");
    SimByteConnection counter = connect(proxy, "INCR count");
    proxy.freeze();
    counter.send("INCR count");
    scheduler.runFor(EXPIRED_MS);
    assertThat(writer.call("PUBLISH news missed").text()).isEqualTo("0");

    proxy.thaw();
    scheduler.runFor(2_000);
    assertThat(counter.await(1).getFirst().text()).isEqualTo("2");
    assertThat(cache.takeAll()).isNotEmpty().allMatch(push -> push.items().getLast().isNull());
    Stream.of("RPUSH jobs x", "RPUSH bar x", "PUBLISH news x", "SET cached x")
        .forEach(writer::call);
    for (SimByteConnection client : List.of(worker, crossShardWorker, subscriber)) {
      assertThat(client.await(1).getFirst().items().getLast().text()).isEqualTo("x");
    }
    assertThat(cache.await(1).getFirst().items().getLast().items())
        .map(RespReply::text)
        .containsExactly("cached");
  }

  @Test
  void anIdleProxyKeepsItsStateEvenIfTheMastersStall() {
    start("in-sync");
    proxy.closeSubscribersOnLoss();
    SimByteConnection subscriber = connect(proxy, "SUBSCRIBE news");
    SimByteConnection cache =
        connect(proxy, "HELLO 3", "CLIENT TRACKING ON", "WATCH foo", "GET foo");
    scheduler.runFor(EXPIRED_MS);
    application.cluster.nodes().forEach(node -> node.occupyEventLoop(EXPIRED_MS));
    scheduler.runFor(EXPIRED_MS + 2_000);

    assertThat(subscriber.isClosed()).isFalse();
    assertThat(cache.takeAll()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void elementsThatWerePoppedForADisconnectedWorkerGoBack(int protocol) {
    start("in-sync");
    writer.call("SELECT 1");
    for (String pop :
        List.of(
            "BLPOP foo 0",
            "BRPOP foo 0",
            "BLMPOP 0 1 foo left COUNT 2",
            "BLMPOP 0 1 foo RIGHT COUNT 2",
            "BRPOP bar foo 0")) {
      disconnectDuringPop(protocol, pop, "RPUSH foo a b c", "LLEN foo");
      assertThat(writer.call("LPOP foo 9").items())
          .as(pop)
          .map(RespReply::text)
          .containsExactly("a", "b", "c");
    }
    for (String pop : List.of("BZPOPMIN foo 0", "BZMPOP 0 2 bar foo MAX COUNT 2")) {
      disconnectDuringPop(protocol, pop, "ZADD foo 0.5 a 2 b inf c", "ZCARD foo");
      assertThat(writer.call("ZPOPMIN foo 9").items())
          .as(pop)
          .map(RespReply::text)
          .containsExactly("a", "0.5", "b", "2", "c", "inf");
    }
  }

  private void disconnectDuringPop(int protocol, String pop, String pushThree, String count) {
    SimByteConnection worker = connect(proxy, "HELLO " + protocol, "SELECT 1", pop);
    application.cluster.nodes().forEach(node -> proxy.network().delay(node, proxy, 50));
    writer.call(pushThree);
    for (int i = 0; writer.call(count).text().equals("3"); i++) {
      assertThat(i).as("polls until the pop").isLessThan(1_000);
    }
    worker.close();
    scheduler.runFor(300);
    proxy.network().heal();
  }
}
