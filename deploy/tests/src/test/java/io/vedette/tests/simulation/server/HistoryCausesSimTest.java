package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.MasterFault;
import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the history names the cause of each fault that a drill can inject. */
@ExtendWith(QuietServerLogs.class)
class HistoryCausesSimTest {
  private static final long TIMEOUT_MS = 60_000;
  private static final String LOSSLESS = "no write lost under confirm-writes in-sync";

  private final Scheduler scheduler = new Scheduler(Seeds.one(1));
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private SimCluster cluster;
  private SimProcess clientHost;
  private SimNode master;
  private SimNode replica;

  @ParameterizedTest
  @EnumSource
  void namesTheCauseOfEachMasterFault(MasterFault fault) {
    start("in-sync");
    scenario(fault).run();
  }

  /** The switch is an expression, so a new fault does not compile without a scenario. */
  private Runnable scenario(MasterFault fault) {
    return switch (fault) {
      case KILL_MASTER -> () -> failOver(master::kill, "'s process exited", 0);
      // The sentinels cannot see the master's clocks, which are all that differs.
      case PAUSE_MASTER, SUSPEND_MASTER, FREEZE_MASTER -> () -> silence(master::freeze);
      case CUT_MASTER -> () -> silence(() -> cutOff(master, cluster.processes()));
      case POWER_LOSS -> () -> silence(master::powerOff);
      case LOSE_ZONE -> () -> silence(this::freezeZone);
      case LOSE_DISK -> () -> failOver(this::replaceDisk, "'s process exited", 0);
      case TOTAL_POWER_LOSS -> this::loseAllPower;
      case SLOW_DISK -> () -> expectNoChange(() -> master.slowDownFsyncs(700));
      case HANDOVER ->
          () ->
              handOver(
                  () -> sentinel().requestFailover("shard-0"), "an operator requested a handover");
      case LEAVE -> this::leave;
      case JOIN -> this::join;
      case RESHARD -> this::reshard;
    };
  }

  @ParameterizedTest
  @EnumSource
  void namesTheCauseOfEachChaosFault(ChaosFault fault) {
    start("in-sync");
    Runnable scenario =
        switch (fault) {
          case KILL_NODE -> scenario(MasterFault.KILL_MASTER);
          case PAUSE_NODE -> scenario(MasterFault.PAUSE_MASTER);
          case HANDOVER, RESHARD, LOSE_ZONE -> scenario(MasterFault.valueOf(fault.name()));
          case PAUSE_PROXY -> () -> expectNoChange(cluster.proxies().getFirst()::freeze);
          case PAUSE_SENTINELS -> () -> expectNoChange(this::pauseSentinels);
          case KILL_PROXY -> () -> expectNoChange(cluster.proxies().getFirst()::kill);
          case REFUSE_WRITES ->
              () -> expectNoChange(() -> send("CONFIG SET min-replicas-to-write 9"));
          case PAUSE_WRITES -> () -> expectNoChange(() -> send("CLIENT PAUSE 5000 WRITE"));
          case KILL_ALL_NODES -> () -> failOver(this::restartNodes, "'s process exited", 3_000);
        };
    scenario.run();
  }

  @Test
  void namesAFullDiskAndItsRecovery() {
    start("in-sync");
    String cause = master.host() + "'s disk was full, failed, or hung";
    handOver(() -> master.setDiskFull(true), cause);
    expect("voter " + master.host() + " excluded", cause);
    master.setDiskFull(false);
    expect("voter " + master.host() + " readmitted", master.host() + " caught up with the master");
  }

  @Test
  void namesAStalledDisk() {
    start("in-sync");
    handOver(() -> master.slowDownFsyncs(8_000), master.host() + "'s disk stalled for 2 s");
  }

  @Test
  void countsSlowSentinelDisksInTheTimeWithoutAMaster() {
    start("in-sync");
    cluster.sentinels().forEach(it -> it.slowDownFsyncs(800));
    failOver(master::kill, "'s process exited", 1_600);
  }

  @Test
  void namesAShutdown() {
    start("in-sync");
    handOver(master::terminate, master.host() + " was shutting down");
  }

  @Test
  void tellsACutOffReplicaFromADeadOne() {
    start("in-sync");
    cutOff(replica, List.of(master));
    expect(
        "voter " + replica.host() + " excluded", replica.host() + " was cut off from the master");
    SimNode other = cluster.node(shard().replicas().getLast().node());
    other.kill();
    expect("voter " + other.host() + " excluded", other.host() + "'s process exited");
  }

  @Test
  void namesAnIsolatedMaster() {
    start("majority");
    cutOff(master, cluster.nodes());
    expect("failover", master.host() + " was cut off from its replicas");
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "replica", "disk"})
  void promisesNothingUnderAWeakPolicy(String policy) {
    start(policy);
    master.kill();
    assertThat(writes(expect("failover", master.host() + "'s process exited")))
        .isEqualTo("writes may be lost under confirm-writes " + policy);
  }

  @Test
  void onlyAClientsFlushIsAnIncident() {
    start("in-sync");
    reshardTo(2);
    SimRespConnection client =
        new SimRespConnection(clientHost, cluster.proxies().getFirst().address());
    client.call(
        SimRespConnection.transaction(
            List.of(List.of("FLUSHDB"), List.of("MSET", "a", "1", "b", "1"))),
        TIMEOUT_MS);
    scheduler.runFor(100);
    assertThat(takeIncidents())
        .containsExactlyInAnyOrder(
            "shard-0 FLUSHDB of database 0", "shard-1 FLUSHDB of database 0");

    scheduler.runFor(11_000);
    reshardTo(1);
    replica.forceFullSync("shard-0");
    restartNodes();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    reshardTo(2);
    assertThat(takeIncidents()).isEmpty();

    send("FLUSHALL");
    scheduler.runFor(100);
    assertThat(takeIncidents()).containsExactly("shard-0 FLUSHALL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLUSHALL", "MULTI,FLUSHDB,EXEC", "MULTI,SELECT 1,FLUSHALL,EXEC"})
  void aFlushThroughAProxyNamesItsClient(String commands) {
    start("in-sync");
    reshardTo(2);
    SimRespConnection client =
        new SimRespConnection(clientHost, cluster.proxies().getFirst().address());
    for (String command : ("CLIENT SETNAME cleanup," + commands).split(",")) {
      client.call(List.of(List.of(command.split(" "))), TIMEOUT_MS);
    }
    scheduler.runFor(1_000);
    assertThat(cluster.nodes().stream().flatMap(node -> node.incidents().stream()))
        .hasSize(2)
        .anySatisfy(
            it -> assertThat(it.cause()).matches("sent by \\S+ \\(cleanup\\) as user default"));
  }

  private void reshardTo(int shards) {
    assertThat(sentinel().requestReshard(shards)).isTrue();
    assertThat(
            scheduler.runUntil(
                () ->
                    cluster.topology().shards().size() == shards
                        && cluster.topology().moves().isEmpty()
                        && !sentinel().isReshardRequested(),
                TIMEOUT_MS))
        .isTrue();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
  }

  private List<String> takeIncidents() {
    List<String> all = new ArrayList<>();
    for (SimNode node : cluster.nodes()) {
      node.incidents().forEach(it -> all.add(it.shard() + " " + it.description()));
      node.incidents().clear();
    }
    return all;
  }

  private void silence(Runnable fault) {
    failOver(fault, " did not respond", 1_000);
  }

  private void failOver(Runnable fault, String symptom, long minOutageMs) {
    long startMs = scheduler.nowMs();
    fault.run();
    HistoryEntry entry = expect("failover " + master.host() + " -> ", master.host() + symptom);
    assertThat(writes(entry)).isEqualTo(LOSSLESS);
    // Silence counts from the last heartbeat, which precedes the fault.
    assertThat(entry.noMasterMs().orElseThrow())
        .isBetween(minOutageMs, entry.atMs() - startMs + 300);
  }

  private void handOver(Runnable trigger, String cause) {
    trigger.run();
    assertThat(writes(expect("handover " + master.host() + " -> ", cause)))
        .isEqualTo("no write lost");
  }

  private void pauseSentinels() {
    cluster.sentinels().forEach(SimProcess::freeze);
    scheduler.runFor(3_000);
    cluster.sentinels().forEach(SimProcess::thaw);
  }

  private void freezeZone() {
    String zone = SimClusterLayout.zoneOf(master.host());
    cluster.processes().stream()
        .filter(it -> SimClusterLayout.zoneOf(it.host()).equals(zone))
        .forEach(SimProcess::freeze);
  }

  private void replaceDisk() {
    master.kill();
    master.wipeDirectory();
    scheduler.runFor(500);
    master.start();
  }

  private void restartNodes() {
    cluster.nodes().forEach(SimNode::kill);
    scheduler.runFor(3_000);
    cluster.startAll();
  }

  private void loseAllPower() {
    cluster.processes().forEach(SimProcess::powerOff);
    cluster.startAll();
    HistoryEntry entry = expect("failover", master.host() + "'s process restarted");
    assertThat(writes(entry)).startsWith("writes may be lost");
    assertThat(entry.noMasterMs()).isEmpty();
  }

  private void leave() {
    cluster.addNode().start();
    scheduler.runFor(1_000);
    String cause = "an operator asked " + master.host() + " to leave";
    handOver(() -> cluster.requestLeave(sentinel(), master), cause);
    expect("member node-4 added", cause);
    expect("voter node-4 admitted", "node-4 caught up with the master");
    expect("member " + master.host() + " removed", cause);
  }

  private void join() {
    cluster.addNode().start();
    cluster.sentinels().forEach(it -> it.setSettings(Map.of("replicas", "3")));
    expect("member node-4 added", "the shard had too few copies for 'replicas 3'");
  }

  private void reshard() {
    assertThat(sentinel().requestReshard(2)).isTrue();
    expect("slots shard added", "an operator requested a reshard");
    expect("slots -> shard-1", "an operator requested a reshard");
  }

  private void expectNoChange(Runnable fault) {
    fault.run();
    send("INCR counter");
    scheduler.runFor(5_000);
    assertThat(find(""))
        .extracting(HistoryEntry::summary)
        .containsExactly("the database was created");
  }

  /** Writes until a change appears, and checks that it has one record with this cause. */
  private HistoryEntry expect(String change, String cause) {
    long deadlineMs = scheduler.nowMs() + TIMEOUT_MS;
    while (find(change).isEmpty() && scheduler.nowMs() < deadlineMs) {
      send("INCR counter");
      scheduler.runFor(250);
    }
    assertThat(find(change))
        .as("%s in %s", change, find(""))
        .extracting(it -> it.change().explanation().cause())
        .containsExactly(cause);
    return find(change).getFirst();
  }

  private List<HistoryEntry> find(String text) {
    ChangeHistory merged = new ChangeHistory();
    cluster.sentinels().forEach(it -> it.history().forEach(merged::add));
    return merged.entries().stream()
        .filter(it -> (it.change().kind().label() + " " + it.change().description()).contains(text))
        .toList();
  }

  private static String writes(HistoryEntry entry) {
    return entry.change().explanation().writes();
  }

  private void cutOff(SimProcess process, List<? extends SimProcess> others) {
    for (SimProcess other : others) {
      if (other != process) {
        network.block(process, other);
        network.block(other, process);
      }
    }
  }

  private void send(String command) {
    new SimRespConnection(clientHost, shard().masterCopy().endpoint())
        .send(List.of(SimRespConnection.command(command)), _ -> {});
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }

  private SimSentinel sentinel() {
    return cluster.sentinels().getFirst();
  }

  private void start(String policy) {
    List<String> directives = new ArrayList<>(List.of("confirm-writes", policy));
    directives.addAll(List.of("appendonly", "yes", "save", ""));
    directives.addAll(List.of("protected-mode", "no", "lost-writes-max-bytes", "0"));
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(3, 1, 2, directives, 500, SimSentinelSettings.NEW_CLUSTER));
    clientHost = new SimProcess(network, "client");
    clientHost.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    send("INCR counter");
    scheduler.runFor(2_000);
    master = cluster.node(shard().master());
    replica = cluster.node(shard().replicas().getFirst().node());
  }
}
