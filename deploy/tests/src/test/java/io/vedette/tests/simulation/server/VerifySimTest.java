package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static io.vedette.tests.simulation.workload.SimRespConnection.texts;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.control.message.Incident;
import io.vedette.control.message.VerifyReport;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.disk.SimDisk;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants differences and damage in a simulated shard, and interrupts checks and repairs. */
@ExtendWith(QuietServerLogs.class)
class VerifySimTest {
  private static final long TIMEOUT_MS = 60_000;
  private static final String SHARD = "shard-0";

  private final Scheduler scheduler = new Scheduler(Seeds.one(1));
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimProcess client = new SimProcess(network, "client");
  private SimCluster cluster;
  private SimVerification verification;

  private void start(int shards, String directives) {
    String all = "appendonly yes confirm-writes in-sync save  protected-mode no" + directives;
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                3, shards, 2, List.of(all.split(" ")), 500, SimSentinelSettings.NEW_CLUSTER));
    verification = new SimVerification(cluster, client);
    client.start();
    startAll();
  }

  private void startAll() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    // The last changes to a new cluster's topology would abort a check.
    scheduler.runFor(1_000);
  }

  private void startWithData() {
    start(1, "");
    Stream.of(
            "SET text a PXAT 9000000000000",
            "HSET hash f 1 g 2",
            "RPUSH list a b",
            "ZADD scores 1 a",
            "SADD set 1 2",
            "XADD jobs 1-1 f v",
            "XGROUP CREATE jobs g 0",
            "XREADGROUP GROUP g c STREAMS jobs >",
            "SETRANGE large 300000 x",
            "EVAL for~i=1,9000~do~redis.call('hset',KEYS[1],i,i)~end 1 table")
        .forEach(this::call);
    scheduler.runFor(100);
  }

  @ParameterizedTest
  @CsvSource({
    "1, SET text b KEEPTTL, text",
    "0, SET text b KEEPTTL, text",
    "2, PEXPIREAT text 9000000000001, text",
    "1, DEL text, text",
    "1, SET extra 1, extra",
    "1, HSET hash f 2 g 1, hash",
    "0, HPEXPIREAT hash 9000000000000 FIELDS 1 f, hash",
    "1, LMOVE list list LEFT RIGHT, list",
    "1, ZADD scores 2 a, scores",
    "1, SREM set 2, set",
    "1, XACK jobs g 1-1, jobs",
    "0, XCLAIM jobs g c 0 1-1 RETRYCOUNT 7, jobs",
    "1, XGROUP SETID jobs g 0, jobs",
    "1, SETRANGE large 200000 y, large",
    "2, HSET table 4500 0, table",
    "1, COPY set set DB 3, set (database 3)",
    "1, FUNCTION LOAD #!lua~name=lib^redis.register_function{function_name=[[f]];callback=function()end},"
        + " lib (function library)",
  })
  void aChangeOnOneCopyIsFoundAndNamed(int copy, String change, String key) {
    startWithData();
    changeOnly(node(copy), change);

    Map<String, Reply> result = verification.verify(SHARD);

    assertThat(result.get("outcome").text()).isEqualTo("different");
    assertThat(texts(result.get("differing"))).containsExactly(node(copy).host());
    assertThat(texts(result.get("differing-keys"))).containsExactly(key);
    assertThat(result.get("summary").text().contains("may be the wrong")).isEqualTo(copy == 0);
    assertThat(node(0).incidents())
        .extracting(Incident::description)
        .containsExactly(Incident.FAILED_VERIFICATION);
  }

  @Test
  void aDifferenceIsRememberedThroughAnIncompleteCheckAFailoverAndARestart() {
    startWithData();
    SimNode wrong = node(2);
    changeOnly(wrong, "DEL text");
    verification.verify(SHARD);
    wrong.freeze();
    verification.start(SHARD);
    assertThat(verification.awaitResult(SHARD).get("outcome").text()).isEqualTo("incomplete");
    wrong.thaw();
    scheduler.runFor(1_000);

    cluster.processes().forEach(SimProcess::powerOff);
    startAll();

    assertThat(cluster.nodes()).allMatch(it -> info(it).get("verify_copies_differ").equals("1"));
    // The files never had the change.
    assertThat(verification.findFault()).isEmpty();
    assertThat(cluster.nodes()).allMatch(it -> info(it).get("verify_copies_differ").equals("0"));
  }

  @ParameterizedTest
  @CsvSource({"0, .incr.aof", "1, .incr.aof", "2, .base.rdb"})
  void aDamagedAofIsNamedAndRewritten(int copy, String suffix) throws IOException {
    startWithData();
    flipByte(node(copy), suffix);

    Map<String, Reply> result = verification.verify(SHARD);

    assertThat(result.get("outcome").text()).isEqualTo("damaged-aof");
    assertThat(texts(result.get("damaged-aofs"))).containsExactly(node(copy).host());
    assertThat(result.get("summary").text()).contains(suffix, "2 AOFs load");
    scheduler.runFor(1_000);
    assertThat(verification.verify(SHARD).get("summary").text()).contains("3 AOFs load");
  }

  @Test
  void theDamagedAofOfACopyThatDiffersIsKept() throws IOException {
    startWithData();
    flipByte(node(1), ".incr.aof");
    changeOnly(node(1), "DEL text");
    verification.verify(SHARD);
    scheduler.runFor(1_000);

    assertThat(texts(verification.verify(SHARD).get("damaged-aofs"))).hasSize(1);
  }

  @Test
  void aBaseFromAnEarlierRewriteIsDamage() throws IOException {
    startWithData();
    SimDisk disk = node(1).disk();
    Map<String, String> before = disk.contents();
    send(node(1), "BGREWRITEAOF");
    scheduler.runFor(1_000);

    String base = fileOf(disk.contents(), ".base.rdb").getKey();
    disk.deleteAll(base);
    Files.write(
        disk.directory("node").resolve(base),
        fileOf(before, ".base.rdb").getValue().getBytes(StandardCharsets.ISO_8859_1));
    verification.start(SHARD);

    assertThat(verification.awaitResult(SHARD).get("summary").text()).contains("does not continue");
  }

  @Test
  void theResultReachesTheReplicasAfterAPauseOfTheWrites() throws IOException {
    startWithData();
    flipByte(node(1), ".incr.aof");
    verification.start(SHARD);
    assertThat(scheduler.stepUntil(node(0).copy(SHARD).keyspace()::hasSnapshot, TIMEOUT_MS))
        .isTrue();
    send(node(0), "CLIENT PAUSE 2000 WRITE");

    assertThat(verification.awaitResult(SHARD).get("outcome").text()).isEqualTo("damaged-aof");
    scheduler.runFor(4_000);

    assertThat(verification.findFault()).isEmpty();
  }

  @Test
  void clocksThatDifferRaiseNoAlarm() {
    startWithData();
    node(0).advanceWallClock(500);
    call("XADD jobs 2-1 f v");
    call("XREADGROUP GROUP g c STREAMS jobs >");
    call("SET brief 1 PX 200");

    assertThat(verification.findFault()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "mark", "mark x 1.1 ", "mark 1 1.1 f", "end", "end  x y", "later"})
  void aMalformedEntryIsIgnored(String entry) {
    startWithData();

    node(0)
        .replication(SHARD)
        .log()
        .appendControl(CommandText.of("REPLCONF", "capa", "vedette-verify:" + SHARD + " " + entry));

    assertThat(verification.findFault()).isEmpty();
  }

  /** Disturbs checks at increasing delays, so that each of their steps is hit. */
  @ParameterizedTest
  @ValueSource(strings = {"BGSAVE", "BGREWRITEAOF", "FLUSHALL", "kill 0", "kill 1", "handover"})
  void anInterruptedCheckRaisesNoAlarmAndDelaysNothing(String event) {
    startWithData();
    for (int delayMs = 0; delayMs <= 400; delayMs += 50) {
      call("SET counter " + delayMs);
      verification.start(SHARD);
      scheduler.runFor(delayMs);
      switch (event) {
        case "handover" -> cluster.sentinels().getFirst().requestFailover(SHARD);
        case "kill 0", "kill 1" -> restart(node(event.endsWith("0") ? 0 : 1));
        case "FLUSHALL" -> call(event);
        default ->
            cluster.nodes().forEach(it -> assertThat(send(it, event).text()).contains("started"));
      }

      assertThat(verification.awaitResult(SHARD).get("outcome").text()).isIn("ok", "incomplete");
      scheduler.runFor(500);
      assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
      assertThat(verification.findFault()).isEmpty();
    }
  }

  @Test
  void aSnapshotTakesOverFromARunningWalk() {
    startWithData();
    call("SETRANGE larger 30000000 x");
    scheduler.runFor(1_000);
    verification.start(SHARD);
    assertThat(scheduler.stepUntil(node(0).copy(SHARD).keyspace()::hasSnapshot, TIMEOUT_MS))
        .isTrue();

    SimCopy master = node(0).copy(SHARD);

    assertThat(master.parts().appendOnly().requestRewrite()).as("starts at once").isTrue();
    assertThat(verification.awaitResult(SHARD).get("summary").text())
        .contains("2 copies agree", "could not compare " + node(0).host() + ": a snapshot");
  }

  @Test
  void lostReportsEndACheckAsIncomplete() {
    startWithData();
    network.dropMessages((_, message) -> message instanceof VerifyReport);
    verification.start(SHARD);

    Map<String, Reply> result = verification.awaitResult(SHARD);

    assertThat(result.get("outcome").text()).isEqualTo("incomplete");
    assertThat(result.get("summary").text()).contains("control port").doesNotContain("agree");
  }

  @Test
  void aResyncRepairsAReplicaAndKeepsItsFiles() {
    startWithData();
    changeOnly(node(1), "DEL text");

    assertThat(send(node(0), "VEDETTE VERIFY RESYNC").isError()).isTrue();
    assertThat(send(node(1), "VEDETTE VERIFY RESYNC").text()).isEqualTo("OK");

    assertThat(verification.findFault()).isEmpty();
    assertThat(node(1).disk().contents().keySet()).anyMatch(it -> it.contains("/replaced/"));
  }

  /** Only the resyncing replica and the master have the last write when the master dies. */
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 5, 20, 60, 150, 400})
  void aFailoverDuringAResyncLosesNoWrite(int delayMs) {
    startWithData();
    SimNode master = node(0);
    SimNode lagging = node(2);
    lagging.kill();
    call("SET confirmed 1");
    send(node(1), "VEDETTE VERIFY RESYNC");
    scheduler.runFor(delayMs);

    master.kill();
    lagging.start();
    scheduler.runFor(5_000);
    master.start();

    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    assertThat(call("GET confirmed").text()).isEqualTo("1");
    assertThat(verification.findFault()).isEmpty();
  }

  @Test
  void theShardsAreCheckedInTurnAlthoughTheClusterKeepsRestarting() {
    start(3, " verify-interval 30");
    scheduler.runFor(45_000);
    List<Long> before = lastTimes();
    assertThat(before).doesNotContain(0L).doesNotHaveDuplicates();

    for (int i = 0; i < 10; i++) {
      cluster.processes().forEach(SimProcess::kill);
      startAll();
      scheduler.runFor(4_000);
    }

    List<Long> after = lastTimes();
    assertThat(IntStream.range(0, 3)).allMatch(i -> after.get(i) > before.get(i));
    cluster.nodes().forEach(node -> node.configure("verify-interval", "0"));
    scheduler.runFor(2_000);
    List<Long> whenOff = lastTimes();
    scheduler.runFor(45_000);
    assertThat(lastTimes()).isEqualTo(whenOff);
  }

  @Test
  void aCheckThatCannotBeCompletedIsRetriedRarely() {
    start(1, " verify-interval 0");
    List<Long> marks = new ArrayList<>();
    network.dropMessages(
        (_, message) -> message instanceof VerifyReport report && marks.add(report.mark()));
    cluster.nodes().forEach(node -> node.configure("verify-interval", "4800"));
    // The shard's turn starts at a multiple of ten minutes.
    cluster.nodes().forEach(node -> node.advanceWallClock(600_000 - node.wallMs() % 600_000));
    verification.start(SHARD);

    scheduler.runFor(260_000);

    assertThat(marks.stream().distinct()).hasSize(2);
  }

  private List<Long> lastTimes() {
    return cluster.topology().shards().stream()
        .map(it -> send(it.masterCopy().endpoint(), "INFO replication").infoFields())
        .map(it -> Long.valueOf(it.get("verify_last_time")))
        .toList();
  }

  private void restart(SimNode node) {
    node.kill();
    scheduler.runFor(1_000);
    node.start();
  }

  /** Returns the master for 0, and otherwise a replica. */
  private SimNode node(int copy) {
    Shard shard = cluster.topology().shard(SHARD).orElseThrow();
    return cluster.node(copy == 0 ? shard.master() : shard.replicas().get(copy - 1).node());
  }

  /** Changes a copy's memory, but neither its stream nor its files. */
  private static void changeOnly(SimNode node, String line) {
    SimCopy copy = node.copy(SHARD);
    CommandBatch batch = new CommandBatch();
    words(line).forEach(word -> batch.add(word.getBytes(StandardCharsets.US_ASCII)));
    batch.complete();
    new ReplicationStreamExecutor(
            copy.keyspace(), copy.context().commands(), copy.context().server(), copy)
        .execute(batch, 0, 0);
  }

  private static Map.Entry<String, String> fileOf(Map<String, String> files, String suffix) {
    return files.entrySet().stream()
        .filter(it -> it.getKey().endsWith(suffix))
        .findAny()
        .orElseThrow();
  }

  private static void flipByte(SimNode node, String suffix) throws IOException {
    Map.Entry<String, String> file = fileOf(node.disk().contents(), suffix);
    int at = Math.min(200, file.getValue().length() / 2);
    try (FileChannel channel =
        FileChannel.open(
            node.disk().directory("node").resolve(file.getKey()), StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[] {(byte) (file.getValue().charAt(at) ^ 1)}), at);
    }
  }

  private static List<String> words(String line) {
    return command(line).stream().map(it -> it.replace('~', ' ').replace('^', '\n')).toList();
  }

  private Map<String, String> info(SimNode node) {
    return send(node, "INFO replication").infoFields();
  }

  private Reply call(String line) {
    Reply reply = send(cluster.proxies().getFirst().address(), line);
    assertThat(reply.isError()).as("%s: %s", line, reply).isFalse();
    return reply;
  }

  private Reply send(SimNode node, String line) {
    return send(node.copy(SHARD).port(), line);
  }

  private Reply send(Endpoint server, String line) {
    return new SimRespConnection(client, server)
        .call(List.of(words(line)), TIMEOUT_MS)
        .orElseThrow()
        .getFirst();
  }
}
