package io.vedette.backup.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.OwnerFile;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.StandbyReport;
import io.vedette.backup.archive.ArchiveFixture;
import io.vedette.backup.archive.ArchivePace;
import io.vedette.backup.archive.MapStorage;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.client.Reply;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteHealth;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of role that cannot finish normally. {@code StandbySimTest} covers those that can. */
class SiteControllerTest {
  private static final String HISTORY = "a".repeat(40);
  private static final long CUT_MS = 1_000_000;

  private final MapStorage storage = new MapStorage();
  private final OneShard cluster = new OneShard();
  private boolean isStorageDown;
  private Runnable onStorageRequest = () -> {};
  private SiteController controller = newController();

  private SiteController newController() {
    return new SiteController(
        cluster,
        storage.observedBy((_, _, _) -> {
          onStorageRequest.run();
          if (isStorageDown) {
            throw new IOException("down");
          }
        }),
        _ -> {});
  }

  /** A standby whose master is at offset 10, and rejects every feed. */
  private static final class OneShard implements SiteCluster {
    private Topology topology;
    private long memoryPercent;
    private long archivedUntilMs;
    private boolean isMasterDown;
    private long nowMs = CUT_MS + 60_000;

    OneShard() {
      Endpoint node = new Endpoint("node", 1);
      List<CopyLocation> copies = List.of(new CopyLocation("node", node, node));
      Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 1, "node", 1, copies);
      topology =
          new Topology(new TopologyVersion(1, 1), List.of(shard))
              .withDatabaseId(7)
              .withSite(SiteState.NEW_STANDBY.in(SiteRole.STANDBY));
    }

    @Override
    public Topology topology() {
      return topology;
    }

    @Override
    public Set<String> sentinelIds() {
      return Set.of("sentinel");
    }

    @Override
    public void request(SiteChange change) {
      topology =
          topology
              .withSite(change.site())
              .withPlacement(change.placement())
              .withSentinels(topology.sentinels().withLayoutPending(change.isLayoutPending()));
    }

    @Override
    public Reply call(Endpoint copy, int timeoutMs, String... command) {
      return command[2].equals("STATE") && !isMasterDown
          ? new Reply.Many(
              List.of(
                  new Reply.Text(HISTORY + ":10"),
                  new Reply.Number(1),
                  new Reply.Number(memoryPercent)))
          : new Reply.Failure("OOM no memory");
    }

    @Override
    public int maxParallelCalls() {
      return 1;
    }

    @Override
    public void configure(ArchivedConfiguration configuration) {}

    @Override
    public void keepDestination() {}

    @Override
    public boolean isStandbyRecorded() {
      return topology.sentinels().hasStandby();
    }

    @Override
    public void recordStandby(boolean hasStandby) {
      int value = hasStandby ? SentinelGroup.WITH_STANDBY : SentinelGroup.WITHOUT_STANDBY;
      topology =
          topology.withSentinels(topology.sentinels().withSetting(SentinelGroup.ARCHIVING, value));
    }

    @Override
    public void setArchiveDemand(ArchivePace.Demand demand) {}

    @Override
    public long archivedUntilMs() {
      return archivedUntilMs;
    }

    @Override
    public long nowMs() {
      return nowMs;
    }

    @Override
    public void sleep(long durationMs) {
      nowMs += durationMs;
    }
  }

  private void archive(long... offsets) throws IOException {
    ArchiveFixture.write(storage, HISTORY, CUT_MS, offsets);
  }

  /** Repeats a request for a minute, and returns the resulting role. */
  private SiteRole run(SiteRequest.Kind kind, long untilMs, long minMs) {
    for (long endMs = cluster.nowMs + 60_000; cluster.nowMs < endMs; ) {
      controller.request(new SiteRequest(kind, 0, untilMs, minMs));
      cluster.sleep(controller.runRound());
    }
    return cluster.topology.site().role();
  }

  @Test
  void onlyAPartialPromotionGivesUpOnAMasterThatCannotApplyTheArchive() throws IOException {
    archive(10, 20);
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, 0)).isEqualTo(SiteRole.STANDBY);
    assertThat(controller.status().error()).contains("OOM");
    assertThat(run(SiteRequest.Kind.PROMOTE_PARTIAL, SiteRequest.LATEST, 0))
        .isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aPromotionWithoutTheDestinationLosesNoMoreThanWasShown() throws IOException {
    archive(10);
    controller.runRound();
    isStorageDown = true;
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, CUT_MS + 1))
        .isEqualTo(SiteRole.STANDBY);
    assertThat(controller.status().error()).contains("run it again");
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, CUT_MS))
        .isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aStandbyThatHasPassedTheRequestedTimeIsNotPromoted() throws IOException {
    archive(10);
    controller.runRound();
    assertThat(run(SiteRequest.Kind.PROMOTE, CUT_MS - 1, 0)).isEqualTo(SiteRole.STANDBY);
    assertThat(run(SiteRequest.Kind.PROMOTE, CUT_MS, 0)).isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aDelayIsNotReportedWhileARoundWithoutItIsRunning() throws IOException {
    archive(10);
    List<Long> reported = new CopyOnWriteArrayList<>();
    onStorageRequest =
        () -> {
          controller.setDelayMs(60_000);
          reported.add(status().delaySeconds());
        };

    controller.runRound();

    assertThat(reported).containsOnly(0L);
    assertThat(status().delaySeconds()).isEqualTo(60);
  }

  @Test
  void aStandbyCanBePromotedToAnyTimeAfterItsLastWrite() throws IOException {
    archive(10);
    ArchiveFixture.extendLastCut(storage, CUT_MS, CUT_MS + 9_000);
    controller.runRound();

    assertThat(status().cutMs()).isEqualTo(CUT_MS + 9_000);
    assertThat(status().health().lastWriteMs()).isEqualTo(CUT_MS);
    assertThat(run(SiteRequest.Kind.PROMOTE, CUT_MS + 1, CUT_MS + 1)).isEqualTo(SiteRole.PRIMARY);
  }

  /** Returns the status as a client reads it. */
  private SiteStatus status() {
    return SiteStatus.parse(
        controller.status().fields().entrySet().stream()
            .map(field -> field.getKey() + ":" + field.getValue())
            .collect(Collectors.joining("\n")));
  }

  @Test
  void aPromotionShowsAndRequiresTheRestorableCut() throws IOException {
    archive(10);
    ArchiveFixture.write(storage, "b".repeat(40), CUT_MS + 30_000, 20);
    controller.runRound();
    assertThat(status().health().restorableMs()).isEqualTo(CUT_MS);
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, CUT_MS + 30_000))
        .isEqualTo(SiteRole.STANDBY);
    assertThat(run(SiteRequest.Kind.PROMOTE, CUT_MS + 20_000, CUT_MS + 20_000))
        .isEqualTo(SiteRole.STANDBY);
    assertThat(run(SiteRequest.Kind.PROMOTE, CUT_MS + 400, CUT_MS + 400))
        .isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aStandbyWithTooLittleMemoryRefusesOnlyASwitchover() throws IOException {
    archive(10);
    cluster.memoryPercent = 140;
    run(SiteRequest.Kind.SWITCHOVER, SiteRequest.LATEST, 0);
    assertThat(SiteRecords.read(storage).of(SiteRecord.Kind.SWITCHOVER)).isEmpty();
    assertThat(status().health().obstacle()).contains("140 %");
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, 0)).isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aStandbyReportsAPrimaryThatNeitherArchivesNorSeesIt() throws IOException {
    archive(10);
    runSeconds(20);
    assertThat(status().health().problems()).isEmpty();
    assertThat(status().health().warnings()).isEmpty();
    assertThat(status().health().isRecorded()).isFalse();
    runSeconds(20);
    assertThat(status().health().isPrimaryMissing()).isTrue();
    assertThat(status().health().isUnconfirmed()).isTrue();
    new SiteRecord(SiteRecord.Kind.SEEN, 0, 7, 0).write(storage);
    runSeconds(1);
    assertThat(status().health().isUnconfirmed()).isFalse();
    assertThat(status().health().isRecorded()).isTrue();
    isStorageDown = true;
    runSeconds(61);
    assertThat(status().health().isRecorded()).as("it may have been forgotten").isFalse();
  }

  /** Runs one round per second with a working archiver, and returns the resulting role. */
  private SiteRole runSeconds(int seconds) {
    for (int i = 0; i < seconds; i++) {
      cluster.sleep(1_000);
      cluster.archivedUntilMs = cluster.nowMs;
      controller.runRound();
    }
    return cluster.topology.site().role();
  }

  private void becomePrimary() throws IOException {
    cluster.topology = cluster.topology.withSite(SiteState.INITIAL);
    new OwnerFile(storage).add(cluster.sentinelIds());
  }

  private void receiveRequest() throws IOException {
    new SiteRecord(SiteRecord.Kind.SWITCHOVER, 1, 8, cluster.nowMs).write(storage);
  }

  private void receiveReport() throws IOException {
    storage.write(new StandbyReport(8, cluster.nowMs, 1_500).path(), new byte[0]);
  }

  @Test
  void aPrimaryStepsDownOnlyForAStandbyThatRenewsItsRequest() throws IOException {
    becomePrimary();
    receiveReport();
    receiveRequest();
    assertThat(runSeconds(3)).isEqualTo(SiteRole.PRIMARY);
    receiveRequest();
    assertThat(runSeconds(5)).isEqualTo(SiteRole.DRAINING);
    assertThat(runSeconds(10)).isEqualTo(SiteRole.PRIMARY);
    receiveRequest();
    runSeconds(5);
    receiveRequest();
    assertThat(runSeconds(1)).isEqualTo(SiteRole.HANDING_OVER);
  }

  @Test
  void aHandoverWaitsForACutWithTheLastUsersAndSettings() throws IOException {
    archive(10);
    becomePrimary();
    cluster.topology = cluster.topology.withSite(new SiteState(SiteRole.HANDING_OVER, 0, 0, 8));
    runSeconds(1);
    assertThat(SiteRecords.read(storage).primary().term()).isZero();
    runSeconds(1);
    assertThat(SiteRecords.read(storage).primary().siteId()).isEqualTo(8);
  }

  @Test
  void aPrimaryListsAndConfirmsItsStandbys() throws IOException {
    becomePrimary();
    receiveReport();
    runSeconds(1);
    assertThat(status().health().standbys())
        .containsExactly(new SiteHealth.Standby("8", 1_500, 1_000));
    assertThat(SiteRecords.read(storage).has(SiteRecord.Kind.SEEN, 8))
        .as("before the topology has it")
        .isFalse();
    runSeconds(11);
    assertThat(cluster.topology.sentinels().hasStandby()).isTrue();
    assertThat(SiteRecords.read(storage).has(SiteRecord.Kind.SEEN, 8)).isTrue();
  }

  @Test
  void aStandbyStaysRecordedAtADestinationThatLacksItsFiles() throws IOException {
    runSeconds(1);
    becomePrimary();
    runSeconds(20);
    assertThat(cluster.topology.sentinels().hasStandby()).isTrue();
    assertThat(status().health().silentStandbys()).isOne();

    controller.request(new SiteRequest(SiteRequest.Kind.FORGET, 0));
    runSeconds(1);
    assertThat(cluster.topology.sentinels().hasStandby()).isFalse();
  }

  @Test
  void aPrimaryForgetsOnlySilentStandbysAndOnlyOnRequest() throws IOException {
    becomePrimary();
    receiveReport();
    controller.request(new SiteRequest(SiteRequest.Kind.FORGET, 0));
    runSeconds(120);
    assertThat(cluster.topology.sentinels().hasStandby()).isTrue();
    assertThat(status().health().silentStandbys()).isOne();

    controller.request(new SiteRequest(SiteRequest.Kind.FORGET, 0));
    runSeconds(1);
    assertThat(cluster.topology.sentinels().hasStandby()).isFalse();
    assertThat(SiteRecords.read(storage).has(SiteRecord.Kind.SEEN, 8)).isFalse();

    receiveReport();
    runSeconds(11);
    assertThat(cluster.topology.sentinels().hasStandby()).isTrue();
  }

  @Test
  void aPromotionIsCompleteOnceTheMastersHaveLearnedOfIt() {
    cluster.topology = cluster.topology.withSite(new SiteState(SiteRole.PRIMARY, 1, CUT_MS, 8));
    isStorageDown = true;
    cluster.isMasterDown = true;
    runSeconds(1);
    assertThat(status().hasReached(SiteRole.PRIMARY)).isFalse();
    cluster.isMasterDown = false;
    runSeconds(1);
    assertThat(status().hasReached(SiteRole.PRIMARY)).isTrue();
  }

  private void followUntilThePrimarySetsRules() throws IOException {
    archive(10);
    runSeconds(1);
    ArchiveFixture.write(storage, HISTORY, KeyPlacement.parse("rq:"), CUT_MS + 1_000, 10);
  }

  @Test
  void aStandbyThatLosesTheDestinationAfterItsFirstSyncRecordsItsPromotionLater()
      throws IOException {
    archive(10);
    cluster.topology = cluster.topology.withSite(SiteState.NEW_STANDBY);
    assertThat(runSeconds(1)).isEqualTo(SiteRole.STANDBY);
    isStorageDown = true;
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, 0)).isEqualTo(SiteRole.PRIMARY);

    isStorageDown = false;
    runSeconds(2);

    assertThat(SiteRecords.read(storage).primary().siteId()).isEqualTo(7);
  }

  @Test
  void aStandbyThatIsPromotedInItsFirstRoundCanFenceTheOldPrimary() throws IOException {
    archive(10);
    new SiteRecord(SiteRecord.Kind.ORIGIN, 0, 8, 0).write(storage);

    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, 0)).isEqualTo(SiteRole.PRIMARY);
    assertThat(SiteRecords.read(storage).has(SiteRecord.Kind.STANDBY, 8)).isTrue();
  }

  @Test
  void aPrimaryRecordsItsPeerAgainAfterItsArchiverHasRecordedTheTerm() throws IOException {
    becomePrimary();
    cluster.topology = cluster.topology.withSite(new SiteState(SiteRole.PRIMARY, 1, CUT_MS, 8));
    runSeconds(1);
    new SiteRecord(SiteRecord.Kind.STANDBY, 0, 8, 0).delete(storage);

    runSeconds(1);

    assertThat(SiteRecords.read(storage).has(SiteRecord.Kind.STANDBY, 8)).isTrue();
  }

  @Test
  void aStandbyTakesTheRulesOfThePrimary() throws IOException {
    followUntilThePrimarySetsRules();
    assertThat(runSeconds(1)).isEqualTo(SiteRole.SYNCING);
    assertThat(runSeconds(1)).isEqualTo(SiteRole.STANDBY);
    assertThat(cluster.topology.placement().rules()).containsExactly("rq:");
    assertThat(SiteRecords.read(storage).has(SiteRecord.Kind.RULES, 7))
        .as("for a primary of release 0.10")
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHalfAppliedLayoutIsPromotedOnlyIfTheOperatorGivesUpItsKeys(boolean losesStorage)
      throws IOException {
    ArchiveFixture.write(storage, HISTORY, KeyPlacement.parse("rq:"), CUT_MS, 10, 20);
    assertThat(runSeconds(2)).isEqualTo(SiteRole.SYNCING);
    isStorageDown = losesStorage;
    controller = newController();

    assertThat(run(SiteRequest.Kind.PROMOTE_PARTIAL, SiteRequest.LATEST, 0))
        .isEqualTo(SiteRole.SYNCING);
    assertThat(status().error()).contains("half applied", "--allow-missing-keys");
    assertThat(run(SiteRequest.Kind.PROMOTE_MISSING_KEYS, SiteRequest.LATEST, 0))
        .isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aPartialPromotionKeepsTheRulesUnderWhichTheDataWasPlaced() throws IOException {
    followUntilThePrimarySetsRules();
    assertThat(runSeconds(1)).isEqualTo(SiteRole.SYNCING);
    isStorageDown = true;

    assertThat(run(SiteRequest.Kind.PROMOTE_PARTIAL, SiteRequest.LATEST, 0))
        .isEqualTo(SiteRole.PRIMARY);
    assertThat(cluster.topology.placement().hasRules()).isFalse();
  }
}
