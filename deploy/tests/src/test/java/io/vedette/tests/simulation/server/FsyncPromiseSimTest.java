package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Power failures and slow disks of one shard under {@code in-sync} with {@code appendfsync always}.
 */
@ExtendWith(QuietServerLogs.class)
class FsyncPromiseSimTest {
  private static final long TIMEOUT_MS = 60_000;

  /** Far below {@code majority-election-after-milliseconds}. */
  private static final long MAX_ELECTION_MS = 10_000;

  private Scheduler scheduler;
  private SimCluster cluster;
  private SimProcess host;
  private int counter;

  @ParameterizedTest
  @CsvSource({"1,0", "2,0", "3,0", "3,1", "5,2"})
  void anElectionAfterAPowerFailureNeitherWaitsNorReportsALoss(int copies, int missing) {
    start(Seeds.one(), copies, "always");
    for (int round = 0; round < 3; round++) {
      increment(5);
      List<SimNode> masterFirst = Stream.concat(Stream.of(master()), replicas().stream()).toList();

      assertThat(electsAfterPowerFailure(masterFirst.subList(0, missing))).isTrue();
      increment(1);
      assertThat(shard().dataLoss()).isEmpty();
      settle();
    }
    assertThat(cluster.sentinels().getFirst().history())
        .map(it -> it.change().explanation().writes())
        .contains("no write lost under confirm-writes in-sync")
        .noneMatch(it -> it.contains("cannot tell"));
  }

  @Test
  void oneOfTwoVotersAndAnExcludedCopyElectWithoutWaiting() {
    start(Seeds.one(), 3, "always");
    replicas().getFirst().kill();
    scheduler.runFor(5_000);
    increment(5);

    assertThat(electsAfterPowerFailure(List.of(master()))).isTrue();
    increment(1);
    assertThat(shard().dataLoss()).isEmpty();
  }

  @Test
  void theSettingAloneDoesNotEndTheWaitOfAnElection() {
    start(Seeds.one(), 3, "always");
    configureAll("appendfsync", "everysec");
    increment(5);

    assertThat(electsAfterPowerFailure(List.of(master()))).isFalse();
  }

  static Stream<Arguments> changes() {
    return Stream.of(
            "appendfsync no",
            "appendonly no",
            "no-appendfsync-on-rewrite yes",
            "appendfsync always")
        .flatMap(change -> IntStream.range(0, 8).mapToObj(step -> Arguments.of(change, step)));
  }

  /** The power fails at each stage of the record's creation or removal, while clients write. */
  @ParameterizedTest
  @MethodSource("changes")
  void aRecordIsNeverOnADiskThatLacksAnAcknowledgedWrite(String change, int step) {
    start(Seeds.one() + step, 2, change.endsWith("always") ? "no" : "always");
    SimNode replica = replicas().getFirst();
    replica.configure(change.split(" ")[0], change.split(" ")[1]);
    SimRespConnection client = connect();
    List<Reply> acknowledged = new ArrayList<>();
    append(client, acknowledged);
    scheduler.runFor(step * step * 2L);
    replica.powerOff();
    scheduler.runFor(5);

    if (hasRecord(replica)) {
      assertThat(replica.storedLists(shard().name(), List.of("list")).get("list"))
          .hasSizeGreaterThanOrEqualTo(acknowledged.size());
    }
    if (step == 7) {
      assertThat(acknowledged).isNotEmpty();
      assertThat(hasRecord(replica)).isEqualTo(change.endsWith("always"));
    }
  }

  @Test
  void aCopyThatMayHaveLostWritesRecordsNothingUntilItHasSynced() {
    start(Seeds.one(), 3, "no");
    increment(5);
    SimNode replica = replicas().getFirst();
    cluster.nodes().forEach(SimNode::powerOff);
    replica.start();
    scheduler.runFor(2_000);
    replica.configure("appendfsync", "always");
    scheduler.runFor(MAX_ELECTION_MS);

    assertThat(hasRecord(replica)).isFalse();
  }

  @Test
  void anOlderDirectoryIsNotTrustedForItsRecord() {
    start(Seeds.one(), 3, "always");
    SimNode master = master();
    List<Runnable> rollBacks = replicas().stream().map(SimNode::backUpDirectory).toList();
    increment(5);
    scheduler.runFor(2_000);
    cluster.nodes().forEach(SimNode::powerOff);
    rollBacks.forEach(Runnable::run);
    replicas().forEach(SimNode::start);
    scheduler.runFor(MAX_ELECTION_MS);

    assertThat(master()).isSameAs(master);
    settle();
    increment(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecordOutlastsAShutdownUnlessTheAofIsTruncated(boolean isTruncated) throws IOException {
    start(Seeds.one(), 3, "always");
    increment(5);
    SimNode replica = replicas().getFirst();
    cluster.sentinels().forEach(SimProcess::kill);
    replica.terminate();
    assertThat(scheduler.runUntil(() -> !replica.isAlive(), TIMEOUT_MS)).isTrue();
    cluster.nodes().forEach(SimNode::kill);
    for (Map.Entry<String, String> file : replica.disk().contents().entrySet()) {
      if (isTruncated && file.getKey().endsWith(".incr.aof")) {
        String kept = file.getValue().substring(0, file.getValue().lastIndexOf("INCR"));
        Files.writeString(
            replica.disk().directory("node").resolve(file.getKey()),
            kept,
            StandardCharsets.ISO_8859_1);
      }
    }
    replica.start();
    cluster.sentinels().forEach(SimProcess::start);
    scheduler.runFor(3_000);

    assertThat(hasRecord(replica)).isEqualTo(!isTruncated);
  }

  @Test
  void votersWithStalledDisksAreExcludedOnlyIfWritesNeedThem() {
    start(Seeds.one(), 3, "always");
    replicas().getFirst().stallFsyncs(9_000);
    assertThat(timeIncrementMs()).isLessThan(100);
    scheduler.runFor(4_000);
    assertThat(shard().isSettled()).isTrue();

    replicas().getLast().stallFsyncs(9_000);
    assertThat(timeIncrementMs()).isBetween(2_000L, 3_500L);
    assertThat(master().topology().shards().getFirst().voters().isMasterAlone()).isTrue();
    settle();
  }

  @Test
  void noVoterIsExcludedWhileAllDisksAreSlow() {
    start(Seeds.one(), 3, "always");
    cluster.nodes().forEach(node -> node.slowDownFsyncs(1_500));
    for (int i = 0; i < 10; i++) {
      increment(1);
      assertThat(shard().isSettled()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 700})
  void aReplicaIsReadmittedUnderWritesWhileAllDisksAreSlow(int fsyncMs) {
    start(Seeds.one(), 3, "always");
    SimNode replica = replicas().getFirst();
    replica.kill();
    increment(1);
    scheduler.runFor(5_000);
    cluster.nodes().forEach(node -> node.slowDownFsyncs(fsyncMs));
    writeSteadily();
    scheduler.runFor(6_000);
    assertThat(shard().voters().outOfSync()).containsExactly(replica.host());
    replica.start();

    assertThat(scheduler.runUntil(() -> shard().isSettled(), 30_000)).isTrue();
  }

  @Test
  void aCopyRecordsNothingWhileItsFilesLackWhatItHasSynced() {
    start(Seeds.one(), 3, "no");
    SimNode replica = replicas().getFirst();
    List<Reply> acknowledged = new ArrayList<>();
    append(connect(), acknowledged);
    scheduler.runFor(100);
    replica.powerOff();
    int beforeFailure = acknowledged.size();
    replica.start();
    replica.configure("appendfsync", "always");
    replica.slowDownFsyncs(1_500);

    assertThat(scheduler.runUntil(() -> hasRecord(replica), TIMEOUT_MS)).isTrue();
    replica.powerOff();
    assertThat(replica.storedLists(shard().name(), List.of("list")).get("list"))
        .hasSizeGreaterThanOrEqualTo(beforeFailure);
  }

  @Test
  void aMasterHandsOverIfItsHungDiskKeepsTheRecordOfADisabledAof() {
    start(Seeds.one(), 3, "always");
    SimNode master = master();
    master.setDiskHung(true);
    configureAll("appendonly", "no");

    assertThat(scheduler.runUntil(() -> master() != master, MAX_ELECTION_MS)).isTrue();
    increment(1);
  }

  @Test
  void aRestartUnderEverysecKeepsTheRecordUntilAfterTheElection() {
    start(Seeds.one(), 3, "everysec");
    configureAll("appendfsync", "always");
    increment(5);
    scheduler.runFor(1_000);

    assertThat(electsAfterPowerFailure(cluster.nodes().subList(0, 2))).isFalse();
    assertThat(hasRecord(cluster.nodes().getLast())).isTrue();
    settle();
    assertThat(shard().dataLoss()).isEmpty();
    assertThat(cluster.nodes()).noneMatch(this::hasRecord);
  }

  @Test
  void aReplicaThatIsCreatingItsAofConfirmsNothing() {
    start(Seeds.one(), 2, "always", "min-in-sync-copies", "2");
    increment(1);
    SimNode replica = replicas().getFirst();
    replica.slowDownFsyncs(400);
    replica.forceFullSync(shard().name());
    cluster.network().reset(socket -> socket.owner() == replica);
    assertThat(
            scheduler.runUntil(
                () -> replica.replication(shard().name()).durableOffset() < 0, TIMEOUT_MS))
        .isTrue();

    assertThat(connect().call(List.of(List.of("RPUSH", "list", "x")), TIMEOUT_MS))
        .contains(List.of(new Reply.Number(1)));
    replica.powerOff();
    assertThat(replica.storedLists(shard().name(), List.of("list")).get("list")).isNotEmpty();
  }

  private void start(long seed, int copies, String appendFsync, String... more) {
    scheduler = new Scheduler(seed);
    SimNetwork network = new SimNetwork(scheduler, 500);
    List<String> directives = new ArrayList<>(List.of(more));
    directives.addAll(List.of("confirm-writes", "in-sync", "appendonly", "yes", "save", ""));
    directives.addAll(List.of("appendfsync", appendFsync));
    directives.addAll(List.of("protected-mode", "no", "lost-writes-max-bytes", "0"));
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                copies, 1, copies - 1, directives, 3_000, SimSentinelSettings.NEW_CLUSTER));
    host = new SimProcess(network, "client");
    host.start();
    settle();
  }

  private void settle() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(2_000);
  }

  private void configureAll(String directive, String value) {
    cluster.nodes().forEach(node -> node.configure(directive, value));
  }

  /** Restarts all other processes, and returns whether they elect a master without a long wait. */
  private boolean electsAfterPowerFailure(List<SimNode> missing) {
    long epoch = shard().epoch();
    cluster.processes().forEach(SimProcess::powerOff);
    cluster.processes().stream().filter(it -> !missing.contains(it)).forEach(SimProcess::start);
    return scheduler.runUntil(
        () -> !cluster.topology().isNone() && shard().epoch() > epoch, MAX_ELECTION_MS);
  }

  private boolean hasRecord(SimNode node) {
    return node.disk().contents().keySet().stream()
        .anyMatch(it -> it.endsWith(AofFile.FSYNC_PROMISE));
  }

  private void append(SimRespConnection client, List<Reply> acknowledged) {
    client.send(
        List.of(List.of("RPUSH", "list", "x")),
        replies -> {
          if (replies.getFirst() instanceof Reply.Number length) {
            acknowledged.add(length);
            append(client, acknowledged);
          }
        });
  }

  private void writeSteadily() {
    connect().send(List.of(List.of("INCR", "load")), _ -> {});
    host.schedule(100_000, this::writeSteadily);
  }

  /** The replies show any lost or repeated write. */
  private void increment(int times) {
    SimRespConnection client = connect();
    for (int i = 0; i < times; i++) {
      assertThat(client.call(List.of(List.of("INCR", "counter")), TIMEOUT_MS))
          .contains(List.of(new Reply.Number(++counter)));
    }
    client.close();
  }

  private long timeIncrementMs() {
    long startMs = scheduler.nowMs();
    increment(1);
    return scheduler.nowMs() - startMs;
  }

  private SimRespConnection connect() {
    return new SimRespConnection(host, cluster.proxies().getFirst().address());
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }

  private SimNode master() {
    return cluster.node(shard().master());
  }

  private List<SimNode> replicas() {
    return shard().replicas().stream().map(copy -> cluster.node(copy.node())).toList();
  }
}
