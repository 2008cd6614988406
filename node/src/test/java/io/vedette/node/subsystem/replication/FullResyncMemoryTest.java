package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReloadableFiles;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.SnapshotMemory.Room;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.node.subsystem.shutdown.CopyShutdown;
import io.vedette.node.subsystem.shutdown.ShutdownRequest;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.node.subsystem.snapshot.SaveSettings;
import io.vedette.node.subsystem.snapshot.SnapshotPorts;
import io.vedette.node.subsystem.snapshot.SnapshotSettings;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a replica with 400 bytes of data in a process that has room for 1000. */
class FullResyncMemoryTest implements ReloadableFiles {
  private static final long CAPACITY_BYTES = 1000;
  private static final long DATA_BYTES = 400;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final List<Integer> links = new ArrayList<>();
  private final List<Boolean> reads = new ArrayList<>();
  private final Replication replication =
      new Replication(
          "run",
          ReplicationDirectives.take(new ConfigSet(Directives.of()), new ReplicationSettings()),
          rig.keyspace,
          rig.snapshots,
          idle(ReplicatedCommandExecutor.class),
          port(),
          new Random(1));
  private boolean hasFiles = true;
  private Consumer<RecoveredState> load;
  private long reservedBytes;
  private long otherDataBytes;
  private long otherSnapshotBytes;
  private boolean isNearLimit;
  private long nowMs;

  @BeforeEach
  void follow() {
    rig.connect().send("SET key " + "v".repeat(1000));
    replication.replicaRole().limitFullResyncs(this::reserve, this);
    replication.follow(new Endpoint("master", 6379), 0, nowMs);
  }

  @Test
  void aPromotionReloadsTheFilesFirst() {
    release();
    replication.becomeMaster(0);
    assertThat(replication.isReplica()).isTrue();
    assertThat(replication.isDataReleased()).isTrue();
    completeLoad();
    assertThat(replication.isReplica()).isFalse();
    assertThat(replication.isDataReleased()).isFalse();
  }

  @Test
  void aNewMasterCancelsAPromotionAndIsContactedAfterTheReload() {
    release();
    replication.becomeMaster(0);
    replication.follow(new Endpoint("other", 6379), 0, nowMs);
    pass(100);
    assertThat(links).hasSize(1);
    completeLoad();
    pass(100);
    assertThat(replication.isReplica()).isTrue();
    assertThat(links).hasSize(2);
  }

  @Test
  void aReplicaWithoutFilesIsPromotedAtOnce() {
    hasFiles = false;
    release();
    replication.becomeMaster(0);
    assertThat(replication.isReplica()).isFalse();
    assertThat(replication.isDataReleased()).isFalse();
  }

  @Test
  void theDataStaysIfTheAnnouncedSizeCannotFit() {
    receive(new SnapshotSize(10, 0, 1500, false));
    assertThat(replication.isDataReleased()).isFalse();
    pass(5_000);
    assertThat(links).hasSize(2);
  }

  @Test
  void aRejectionReloadsTheFilesBeforeTheNextAttempt() {
    release();
    receive(stored(1001));
    pass(5_000);
    assertThat(links).hasSize(1);
    completeLoad();
    assertThat(replication.isDataReleased()).isFalse();
    assertThat(replication.awaitsRole()).isFalse();
    pass(100);
    assertThat(links).hasSize(2);
  }

  @Test
  void aReloadWaitsForMemoryAndReservesIt() {
    release();
    otherDataBytes = 700;
    replication.cutLink();
    pass(100);
    assertThat(load).isNull();
    assertThat(reservedBytes).isZero();
    assertThat(replication.replicaRole().released().isReloadPending()).isTrue();
    otherDataBytes = 0;
    pass(100);
    assertThat(reservedBytes).isGreaterThanOrEqualTo(DATA_BYTES);
    completeLoad();
    assertThat(reservedBytes).isZero();
  }

  @Test
  void onlyACollectionOfUnknownSizeIsExpectedToExpand() {
    receive(new SnapshotSize(0, 200, 0, false));
    receive(new SnapshotSize(0, 200, 250, true));
    assertThat(replication.isDataReleased()).isFalse();
    receive(new SnapshotSize(0, 200, 0, true));
    assertThat(replication.isDataReleased()).isTrue();
  }

  @Test
  void memoryPressurePausesAResyncAndReleasesDataOnlyIfItLasts() {
    isNearLimit = true;
    receive(stored(300));
    pass(2_900);
    isNearLimit = false;
    pass(100);
    assertThat(replication.isDataReleased()).isFalse();
    assertThat(reads).containsExactly(false, true);

    isNearLimit = true;
    receive(stored(310));
    pass(2_900);
    assertThat(replication.isDataReleased()).isFalse();
    pass(100);
    assertThat(replication.isDataReleased()).isTrue();
    assertThat(reads).containsExactly(false, true, false, true);
  }

  @Test
  void aResyncWaitsALimitedNumberOfTimesForConcurrentResyncs() {
    for (int attempt = 1; attempt <= 8; attempt++) {
      otherSnapshotBytes = 300;
      receive(stored(300));
      pass(60_000);
      assertThat(replication.isDataReleased()).isFalse();
      assertThat(reservedBytes).isZero();
      assertThat(links).hasSize(attempt);
      otherSnapshotBytes = 0;
      pass(100);
    }
    otherSnapshotBytes = 300;
    receive(stored(300));
    assertThat(replication.isDataReleased()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void releasingTheDataDuringAShutdownDoesNotFailTheShutdown(boolean isSyncing) {
    FileSnapshots snapshots =
        new FileSnapshots(
            rig.snapshots, idle(SnapshotPorts.class), () -> SnapshotSettings.DEFAULT, () -> 0);
    SaveSettings settings = new SaveSettings();
    RdbSaver saves =
        new RdbSaver(
            snapshots,
            settings,
            new RdbSaver.Copy(replication::identity, () -> 0, () -> 0, () -> 0, _ -> {}));
    replication.addListener(
        new ReplicationListener() {
          @Override
          public void onDataReleased() {
            saves.abort("released");
          }
        });
    Durability disk = isSyncing ? idle(Durability.class) : Durability.NONE;
    CopyShutdown shutdown =
        new CopyShutdown(
            replication,
            disk,
            snapshots,
            saves,
            new LoadingState(_ -> {}),
            () -> false,
            () -> 0,
            ShardClock.SYSTEM,
            _ -> {});
    List<Optional<String>> failures = new ArrayList<>();
    shutdown.begin(new ShutdownRequest(true, false, false, false), failures::add);
    assertThat(failures).isEmpty();
    release();
    shutdown.proceed();
    assertThat(failures).containsExactly(Optional.empty());
  }

  @Override
  public boolean hasFiles() {
    return hasFiles;
  }

  @Override
  public boolean loadFiles(Consumer<RecoveredState> then) {
    load = then;
    return hasFiles;
  }

  private void completeLoad() {
    assertThat(load).as("a load has started").isNotNull();
    load.accept(
        new RecoveredState(
            rig.keyspace, RecoveredState.History.NONE, 0, 1, "disk", Optional.empty(), Map.of()));
  }

  private Room reserve(long bytes) {
    reservedBytes = bytes;
    long ownBytes = replication.isDataReleased() ? 0 : DATA_BYTES;
    long freeBytes = CAPACITY_BYTES - ownBytes - otherDataBytes - otherSnapshotBytes;
    return new Room(freeBytes, ownBytes, 100, otherSnapshotBytes, isNearLimit);
  }

  private void release() {
    receive(stored(600));
    assertThat(replication.isDataReleased()).isTrue();
  }

  private static SnapshotSize stored(long bytes) {
    return new SnapshotSize(bytes, 0, 0, false);
  }

  private void receive(SnapshotSize size) {
    LinkEvent.Origin origin = new LinkEvent.Origin(null, List.of(), 0);
    replication
        .replicaRole()
        .onLink(new LinkEvent.Receiving(links.getLast(), 1, size, origin), nowMs);
  }

  private void pass(long durationMs) {
    nowMs += durationMs;
    replication.tick(nowMs);
  }

  private ReplicationPort port() {
    return (ReplicationPort)
        Proxy.newProxyInstance(
            ReplicationPort.class.getClassLoader(),
            new Class<?>[] {ReplicationPort.class},
            (_, method, arguments) -> {
              if (method.getName().equals("connectToMaster")) {
                links.add(((MasterTarget) arguments[0]).number());
              } else if (method.getName().equals("readFromMaster")) {
                reads.add((Boolean) arguments[0]);
              }
              return null;
            });
  }

  /** Returns a collaborator that is enabled and never completes any work. */
  private static <T> T idle(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
              }
              Class<?> result = method.getReturnType();
              if (result == boolean.class) {
                return true;
              }
              if (result == long.class) {
                return Durability.NOTHING;
              }
              return result.isInterface() && !result.isSealed() ? idle(result) : null;
            }));
  }
}
