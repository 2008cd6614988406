package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks writes that publish while the shard of the channels without a hash tag is stalled. */
@ExtendWith(QuietServerLogs.class)
class OverdueMessagesSimTest {
  private static final int DEFAULT_SEEDS = 2;
  private static final int STALL_MS = 3_000;
  private static final int TIMEOUT_MS = 60_000;

  /** The 250 ms for which the first reply is held, and some round trips. */
  private static final int FIRST_WRITE_MS = 300;

  private static final int LATER_WRITE_MS = 50;

  /** The hash tags of the first two shards. The third carries the channels. */
  private static final List<String> TAGS = List.of("{b}", "{c}");

  private static final String SCRIPT =
      "EVAL redis.call('rpush',KEYS[1],ARGV[1])redis.call('publish','news',ARGV[1]) ";

  private static void runSeeds(Consumer<Run> scenario) {
    SimSeeds.run(
        "OverdueMessagesSimTest",
        DEFAULT_SEEDS,
        (scheduler, _) -> {
          Run run = new Run(scheduler);
          scenario.accept(run);
          run.finish();
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUBLISH news #",
        "MULTI|INCR {a}n|PUBLISH news #|EXEC",
        "WATCH {a}n|MULTI|INCR {b}n|PUBLISH news #|EXEC",
        SCRIPT + "2 {a}jobs {c}jobs #"
      })
  void aMessageThatIsNotForwardedFollowsTheOverdueOnes(String commands) {
    runSeeds(run -> {
      run.stallAndWrite();
      run.publish(commands);
    });
  }

  @Test
  void aWatchedTransactionDoesNotWait() {
    runSeeds(run -> {
      run.master(2).occupyEventLoop(STALL_MS);
      // One connection for each transaction would exceed the proxy's limit.
      for (int i = 0; i < 300; i++) {
        String commands = "WATCH @n|MULTI|INCR @n|PUBLISH news #|EXEC";
        assertThat(run.publish(commands.replace("@", TAGS.get(i % 20 / 19))))
            .isLessThan(i == 0 ? FIRST_WRITE_MS : LATER_WRITE_MS);
        if (i % 30 == 0) {
          run.write();
        }
      }
      run.publish("PUBLISH news #");
    });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"PING", "ACL SETUSER app on nopass allkeys allchannels +@all -keys|AUTH app x"})
  void aCrossShardScriptWaitsOnlyIfItMayPublish(String login) {
    runSeeds(run -> {
      run.call(
          "FUNCTION LOAD #!lua~name=jobs\n"
              + "redis.register_function('count',function(k)redis.call('incr',k[2])end)"
              + "redis.register_function('tell',function(k,a)redis.call('publish','news',a[1])end)");
      run.call(login);
      run.stallAndWrite();
      for (String call : List.of("EVAL redis.call('incr',KEYS[2])", "FCALL count")) {
        assertThat(run.call(call + " 2 {b}n {c}n")).as(call).isLessThan(2 * LATER_WRITE_MS);
      }
      run.publish("FCALL tell 2 {a}n {c}n #");
    });
  }

  @Test
  void aResetDoesNotLetMessagesOvertakeThoseOfAWatchedTransaction() {
    runSeeds(run -> {
      run.delayFirstSender();
      run.publish("WATCH {b}n|MULTI|INCR {b}n|PUBLISH news #|EXEC");
      run.call("WATCH {b}n");
      run.call("RESET");
      run.publish("PUBLISH news #");
    });
  }

  @Test
  void otherWritesAndBlockedClientsDoNotWait() {
    runSeeds(run -> {
      run.stallAndWrite();
      SimByteConnection worker = run.connect();
      worker.send("BLPOP {b}urgent {c}urgent 0");
      run.scheduler.runFor(LATER_WRITE_MS);
      long startMs = run.scheduler.nowMs();
      run.publish(SCRIPT + "1 {c}urgent #");
      assertThat(worker.await(1).getFirst().items()).hasSize(2);
      run.call("EVAL redis.call('incr',KEYS[2]) 2 {b}n {c}n|MSETNX {b}x 1 {c}x 1");
      assertThat(run.scheduler.nowMs() - startMs).isLessThan(2 * LATER_WRITE_MS);
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUBLISH news #", SCRIPT + "1 {b}jobs #"})
  void aMessageDoesNotWaitForTheReplicasOfItsShard(String command) {
    runSeeds(run -> {
      run.publish(command);
      run.scheduler.runFor(LATER_WRITE_MS);
      // The sender's shard still has a majority, and its messages still arrive.
      run.network.delay(run.master(2), run.master(0), STALL_MS / 4);
      run.network.delay(run.master(2), run.master(1), STALL_MS / 4);
      assertThat(run.publish(command)).isLessThan(FIRST_WRITE_MS);
      run.scheduler.runFor(LATER_WRITE_MS);
      assertThat(run.received).isEqualTo(run.sent);
    });
  }

  @Test
  void onlyTheMessageWaitsForAnUnconfirmedSubscription() {
    runSeeds(run -> {
      SimByteConnection waiter = run.connect();
      waiter.call("SUBSCRIBE earlier");
      run.network.delay(run.proxy, run.master(2), 1_000);
      waiter.send("SUBSCRIBE result");
      run.scheduler.runFor(10);
      assertThat(run.call("MULTI|SET {b}result 1|PUBLISH result 1|EXEC"))
          .isLessThan(FIRST_WRITE_MS);
      assertThat(run.call("MULTI|SET {c}result 2|PUBLISH result 2|EXEC"))
          .isLessThan(LATER_WRITE_MS);
      assertThat(waiter.await(3).subList(1, 3))
          .extracting(frame -> frame.items().getLast().text())
          .containsExactly("1", "2");
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aHandoverKeepsTheOrder(int shard) {
    runSeeds(run -> {
      SimNode before = run.master(shard);
      run.stallAndWrite();
      run.writeUntil(
          () -> run.master(shard) != before,
          () -> run.cluster.sentinels().getFirst().requestFailover("shard-" + shard));
    });
  }

  @Test
  void aSenderThatStaysFencedForSecondsKeepsTheOrder() {
    runSeeds(run -> {
      run.stallAndWrite();
      run.cluster.sentinels().getFirst().requestFailover("shard-0");
      BooleanSupplier isFenced =
          () -> run.master(0).loadedCopies().stream().anyMatch(it -> it.role().isHandingOver());
      assertThat(run.scheduler.stepUntil(isFenced, STALL_MS)).isTrue();
      run.publish(SCRIPT + "1 {b}jobs #");
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void aReshardKeepsTheOrder(int shards) {
    runSeeds(run -> {
      run.stallAndWrite();
      run.writeUntil(
          () ->
              run.cluster.topology().shards().size() == shards
                  && run.cluster.topology().moves().isEmpty(),
          () -> run.cluster.sentinels().getFirst().requestReshard(shards));
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aFailoverLosesOnlyMessagesOfTheFailedMaster(int shard) {
    runSeeds(run -> {
      SimNode failed = run.master(shard);
      run.stallAndWrite();
      failed.kill();
      run.scheduler.runFor(2 * STALL_MS);
      run.write();
      run.scheduler.runFor(LATER_WRITE_MS);
      // The channels' master has had one batch, which holds the first message.
      List<Integer> atRisk = shard == 0 ? run.sentByFirstShard : run.sent.subList(1, 2);
      run.sent.removeAll(atRisk.stream().filter(it -> !run.received.contains(it)).toList());
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void thePausesOfAFailedProxyEnd(boolean isFrozen) {
    runSeeds(run -> {
      run.stallAndWrite();
      if (isFrozen) {
        run.proxy.freeze();
      } else {
        run.proxy.kill();
      }
      run.scheduler.runFor(isFrozen ? 11_000 : STALL_MS);
      assertThat(run.received).containsExactlyInAnyOrderElementsOf(run.sent);
      run.received.sort(null);
    });
  }

  @Test
  void aLostConnectionToOneSenderKeepsTheOrderBehindAnother() {
    runSeeds(run -> {
      run.connect().call("SUBSCRIBE other");
      run.call("MULTI|INCR {c}n|PUBLISH other first|EXEC");
      run.delayFirstSender();
      run.publish(SCRIPT + "1 {b}jobs #");
      run.call("MULTI|INCR {c}n|PUBLISH other second|EXEC");
      run.network.reset(it -> it.owner() == run.proxy && it.remote() == run.master(1));
      run.scheduler.runFor(LATER_WRITE_MS);
      run.publish("PUBLISH news #");
    });
  }

  @Test
  void theConnectionOfALargeTransactionOutlastsItsOverdueMessage() {
    runSeeds(run -> {
      run.delayFirstSender();
      run.publish("MULTI|SET {b}large " + "x".repeat(1 << 20) + "|PUBLISH news #|EXEC");
      SimByteConnection watcher = run.connect();
      watcher.call("WATCH {b}n");
      watcher.call("QUIT");
      run.scheduler.runFor(LATER_WRITE_MS);
      run.publish("PUBLISH news #");
    });
  }

  /** One client publishes increasing numbers, and a client of another proxy receives them. */
  private static final class Run {
    private final Scheduler scheduler;
    private final SimApplication application;
    private final SimCluster cluster;
    private final SimNetwork network;
    private final SimProxy proxy;
    private final SimByteConnection writer;
    private final List<Integer> sent = new ArrayList<>();
    private final List<Integer> sentByFirstShard = new ArrayList<>();
    private final List<Integer> received = new ArrayList<>();

    Run(Scheduler scheduler) {
      this.scheduler = scheduler;
      application =
          new SimApplication(
              scheduler, 3, "confirm-writes majority", it -> it.setParkTimeoutMs(10_000));
      cluster = application.cluster;
      network = application.clients.network();
      proxy = cluster.proxies().getFirst();
      writer = connect();
      SimByteConnection subscriber =
          new SimByteConnection(application.clients, cluster.proxies().getLast().address());
      subscriber.call("SUBSCRIBE news");
      subscriber.setListener(
          frame -> received.add(Integer.valueOf(frame.items().getLast().text())));
      scheduler.runFor(1_000);
      write();
      scheduler.runFor(LATER_WRITE_MS);
    }

    SimByteConnection connect() {
      return new SimByteConnection(application.clients, proxy.address());
    }

    SimNode master(int shard) {
      return cluster.node(cluster.topology().shards().get(shard).master());
    }

    /** Sends a pipeline, and returns the milliseconds until its last reply. */
    long call(String commands) {
      long startMs = scheduler.nowMs();
      List<byte[][]> pipeline =
          Stream.of(commands.split("\\|")).map(SimByteConnection::command).toList();
      writer.send(pipeline);
      assertThat(writer.await(pipeline.size())).noneMatch(RespReply::isError);
      return scheduler.nowMs() - startMs;
    }

    long publish(String commands) {
      sent.add(sent.size());
      return call(commands.replace("#", sent.getLast().toString()));
    }

    long write() {
      String tag = scheduler.pick(TAGS);
      if (tag.equals(TAGS.getFirst())) {
        sentByFirstShard.add(sent.size());
      }
      List<String> forms =
          List.of("MULTI|SETEX @result 60 #|PUBLISH news #|EXEC", SCRIPT + "1 @jobs #");
      return publish(scheduler.pick(forms).replace("@", tag));
    }

    /** Opens the link first, because a connection attempt would time out under the delay. */
    void delayFirstSender() {
      publish(SCRIPT + "1 {b}jobs #");
      network.delay(master(0), master(2), STALL_MS / 2);
    }

    void stallAndWrite() {
      master(2).occupyEventLoop(STALL_MS);
      assertThat(write()).as("the first write").isLessThan(FIRST_WRITE_MS);
      for (int i = 0; i < 20; i++) {
        assertThat(write()).as("a later write").isLessThan(LATER_WRITE_MS);
      }
      assertThat(received).as("the messages before the stall").hasSize(1);
    }

    /** Repeats the request, because the sentinels cancel an operation that has to wait. */
    void writeUntil(BooleanSupplier isDone, Runnable request) {
      long deadlineMs = scheduler.nowMs() + TIMEOUT_MS;
      for (int i = 0; !isDone.getAsBoolean(); i++) {
        assertThat(scheduler.nowMs()).as("the operation finishes").isLessThan(deadlineMs);
        if (i % 40 == 0) {
          request.run();
        }
        write();
        scheduler.runFor(LATER_WRITE_MS);
      }
      write();
    }

    void finish() {
      scheduler.runUntil(() -> received.size() >= sent.size(), 2 * STALL_MS);
      assertThat(received).isEqualTo(sent);
    }
  }
}
