package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.client.Reply;
import io.vedette.control.ComparedSettings;
import io.vedette.protocol.topology.SiteState;
import io.vedette.sentinel.view.FailureModel;
import io.vedette.sentinel.view.FaultTolerance;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Causes the failures that {@code status} says a database survives. */
@ExtendWith(QuietServerLogs.class)
class FaultToleranceSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final List<String> SETTINGS =
      List.of(
          "confirm-writes in-sync",
          "confirm-writes in-sync min-in-sync-copies 2",
          "confirm-writes majority",
          "confirm-writes majority-disk",
          "confirm-writes replica",
          "confirm-writes no",
          "confirm-writes no min-replicas-to-write 1");

  private Scheduler scheduler;
  private SimCluster cluster;
  private SimProcess host;

  static long[] seeds() {
    return Seeds.range(30);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPromisedFailureIsSurvived(long seed) {
    scheduler = new Scheduler(seed);
    start(
        2 + scheduler.random().nextInt(4),
        SETTINGS.get(scheduler.random().nextInt(SETTINGS.size())));
    FaultTolerance tolerance = tolerance();
    Set<String> lost = new TreeSet<>();
    // Takes as many processes as the promise covers, in random order.
    List<SimProcess> members = new ArrayList<>(cluster.nodes());
    members.addAll(cluster.sentinels());
    Collections.shuffle(members, scheduler.random());
    for (SimProcess member : members) {
      lost.add(member.host());
      if (!tolerance.keepsWriting(lost)) {
        lost.remove(member.host());
      }
    }
    assertThat(lost).isNotEmpty();
    SimRespConnection client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    assertThat(call(client, "INCR a")).isEqualTo(new Reply.Number(1));
    List<SimProcess> failing = members.stream().filter(it -> lost.contains(it.host())).toList();
    failing.forEach(SimProcess::powerOff);
    scheduler.runFor(15_000);

    Reply next = call(client, "INCR a");
    assertThat(next).as("without %s", lost).isInstanceOf(Reply.Number.class);
    if (tolerance.keepsAcknowledgedWrites(lost)) {
      assertThat(next).isEqualTo(new Reply.Number(2));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3 | confirm-writes in-sync | any one zone without losing a write | can lose 2 s",
        "3 | confirm-writes in-sync appendfsync always | without losing a write | loses no write",
        "3 | confirm-writes no appendfsync always | but can lose the latest writes | can lose 2 s",
        "3 | confirm-writes no | any one zone, but can lose the latest writes | can lose 2 s",
        "3 | confirm-writes majority-disk | without losing a write | loses no write",
        "3 | confirm-writes majority-disk confirm-fallback memory | but can lose | can lose 2 s",
        "3 | confirm-writes majority-disk no-appendfsync-on-rewrite yes | without losing | during a rewrite",
        "2 | confirm-writes majority | writes stop without node-1 | can lose 2 s",
        "1 | confirm-writes in-sync | writes stop without node-1 | can lose 2 s"
      })
  void theDescriptionFollowsTheSettings(
      int copies, String settings, String singleFailure, String powerFailure) {
    scheduler = new Scheduler(Seeds.one());
    start(copies, settings);
    assertThat(tolerance().describe(BackupStatus.OFF))
        .satisfiesExactly(
            line -> assertThat(line).contains(singleFailure),
            line -> assertThat(line).contains(powerFailure, "no scheduled backups"));
  }

  @Test
  void aStandbyWithoutBackupsOfItsOwnDoesNotLoseEverything() {
    scheduler = new Scheduler(Seeds.one());
    start(1, "confirm-writes in-sync");
    FailureModel model = cluster.sentinels().getFirst().failureModel();
    FailureModel standby =
        new FailureModel(
            model.topology().withSite(SiteState.NEW_STANDBY),
            model.processes(),
            model.usableCopies(),
            model.electableCopies(),
            model.fsyncingCopies(),
            model.neededSentinels());
    assertThat(
            new FaultTolerance(
                    standby, cluster.nodes().getFirst().config().matching(ComparedSettings.OF_NODE))
                .describe(BackupStatus.OFF))
        .last()
        .asString()
        .endsWith("losing all disks leaves the primary's archive");
  }

  private void start(int copies, String settings) {
    SimNetwork network = new SimNetwork(scheduler, 200);
    List<String> directives =
        List.of(
            ("appendonly yes protected-mode no lost-writes-max-bytes 0 " + settings).split(" "));
    cluster =
        new SimCluster(network, new SimClusterLayout(copies, 1, copies - 1, directives, 1_000));
    host = new SimProcess(network, "clients");
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(4_000);
  }

  private FaultTolerance tolerance() {
    return new FaultTolerance(
        cluster.sentinels().getFirst().failureModel(),
        cluster.nodes().getFirst().config().matching(ComparedSettings.OF_NODE));
  }

  private static Reply call(SimRespConnection client, String command) {
    return client
        .call(List.of(SimRespConnection.command(command)), TIMEOUT_MS)
        .orElseThrow()
        .getFirst();
  }
}
