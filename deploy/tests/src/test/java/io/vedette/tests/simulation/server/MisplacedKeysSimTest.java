package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.monitor.Members;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the first reshard of a database whose shards accept each other's keys. Key b belongs to the
 * first of its two shards, and key a to the second.
 */
@ExtendWith(QuietServerLogs.class)
class MisplacedKeysSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final long STALL_MS = 5_000;

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 1_000);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private SentinelGroup ofNewDatabase;

  @BeforeEach
  void startOldDatabase() {
    String directives =
        "appendonly yes protected-mode no lost-writes-max-bytes 0 confirm-writes in-sync";
    cluster =
        new SimCluster(network, new SimClusterLayout(3, 2, List.of(directives.split(" ")), 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    SentinelGroup group = cluster.topology().sentinels();
    ofNewDatabase = group;
    Map<String, Integer> settings = new HashMap<>(group.settings());
    settings.remove(SentinelGroup.REDIRECT_FOREIGN_KEYS);
    restartSentinels(
        new SentinelGroup(group.members(), group.changes(), group.changedAfter(), settings));
  }

  private void restartSentinels(SentinelGroup group) {
    TopologyVersion version = cluster.topology().version();
    Topology next =
        cluster
            .topology()
            .withSentinels(group)
            .at(new TopologyVersion(version.epoch(), version.revision() + 1));
    cluster.sentinels().forEach(SimSentinel::kill);
    cluster.sentinels().forEach(sentinel -> sentinel.storeCommitted(next));
    cluster.sentinels().forEach(SimSentinel::start);
    scheduler.runFor(Members.JOIN_TIMEOUT_MS);
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void noSlotMovesUntilTheMisplacedKeyIsGone(int shards) {
    assertThat(call(1, "SET b kept")).isEqualTo("OK");
    reshard(shards);
    scheduler.runFor(STALL_MS);
    assertThat(cluster.topology().hasMoved()).isFalse();
    assertThat(call(1, "GET b")).isEqualTo("kept");
    assertThat(call(1, "SET {b}new 1")).isEqualTo("OK");
    assertThat(cluster.topology().acceptsForeignKeys()).isTrue();

    assertThat(cluster.topology().moves()).isEmpty();
    assertThat(cluster.topology().shards()).hasSize(2);
    for (SimSentinel sentinel : cluster.sentinels()) {
      assertThat(sentinel.problems())
          .singleElement()
          .asString()
          .contains("shard-1 holds", "keys of other shards");
      assertThat(sentinel.requestReshard(shards)).isFalse();
    }

    assertThat(call(1, "DEL b {b}new")).isEqualTo("2");
    scheduler.runFor(1_000);
    assertThat(cluster.sentinels().getFirst().problems()).isEmpty();
    reshard(shards);
    awaitShards(shards);
    assertThat(cluster.topology().sentinels().redirectsForeignKeys()).isTrue();
  }

  @Test
  void aKeyFromBeforeTheAdoptionOfRedirectsIsKept() {
    assertThat(call(0, "SET a kept")).isEqualTo("OK");
    restartSentinels(cluster.topology().sentinels().withRedirects());
    reshard(3);
    scheduler.runFor(STALL_MS);
    assertThat(call(0, "GET a")).isEqualTo("kept");
  }

  @Test
  void aNewDatabaseKeepsAMisplacedKeyFromTheFilesOfAnOldOne() {
    assertThat(call(0, "SET a kept")).isEqualTo("OK");
    restartSentinels(ofNewDatabase);
    reshard(3);
    scheduler.runFor(STALL_MS);
    assertThat(call(0, "GET a")).isEqualTo("kept");
  }

  @Test
  void aNewMasterChecksAgain() {
    assertThat(call(0, "SET a kept")).isEqualTo("OK");
    reshard(3);
    scheduler.runFor(STALL_MS);
    cluster.node(shard(0).master()).kill();
    scheduler.runFor(STALL_MS);
    reshard(3);
    scheduler.runFor(STALL_MS);
    assertThat(cluster.topology().moves()).isEmpty();
    assertThat(call(0, "GET a")).isEqualTo("kept");
  }

  @Test
  void aRefusedReshardAdoptsNothing() {
    assertThat(call(0, "SET a kept")).isEqualTo("OK");
    reshard(3);
    scheduler.runFor(STALL_MS);
    assertThat(call(1, "SET b 1")).isEqualTo("OK");
    assertThat(call(0, "GET a")).isEqualTo("kept");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20, 50, 100, 200, 400, 800})
  void aKeyThatIsMisplacedDuringTheReshardIsRefusedOrKept(int delayMs) {
    reshard(3);
    scheduler.runFor(delayMs);
    String reply = call(0, "SET a kept");
    scheduler.runFor(STALL_MS);
    if (reply.equals("OK")) {
      assertThat(call(0, "GET a")).isEqualTo("kept");
    } else {
      assertThat(reply).startsWith("MOVED");
      awaitShards(3);
    }
  }

  @Test
  void aBlockedClientCannotMisplaceAKeyAfterTheCheck() {
    List<Reply> replies = new ArrayList<>();
    connect(0).send(List.of(List.of("BLMOVE", "b", "a", "LEFT", "LEFT", "0")), replies::addAll);
    scheduler.runFor(100);
    reshard(3);
    scheduler.runFor(STALL_MS);
    assertThat(replies).singleElement().extracting(Reply::text).asString().startsWith("MOVED");
  }

  private void reshard(int shards) {
    assertThat(cluster.sentinels().getFirst().requestReshard(shards)).isTrue();
  }

  private void awaitShards(int shards) {
    assertThat(
            scheduler.runUntil(
                () ->
                    cluster.topology().moves().isEmpty()
                        && cluster.topology().shards().size() == shards,
                TIMEOUT_MS))
        .isTrue();
  }

  private Shard shard(int number) {
    return cluster.topology().shards().get(number);
  }

  private SimRespConnection connect(int shard) {
    return new SimRespConnection(host, shard(shard).masterCopy().endpoint());
  }

  private String call(int shard, String command) {
    return connect(shard)
        .call(List.of(List.of(command.split(" "))), TIMEOUT_MS)
        .orElseThrow()
        .getFirst()
        .text();
  }
}
