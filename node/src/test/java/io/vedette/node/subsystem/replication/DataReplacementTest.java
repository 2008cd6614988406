package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReloadableFiles;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.aof.AofDisk;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.aof.AofTask;
import io.vedette.node.subsystem.aof.AofTaskResult;
import io.vedette.node.subsystem.lostwrites.LostWritesSubsystem;
import io.vedette.node.subsystem.lostwrites.PreservationQueue;
import io.vedette.node.subsystem.lostwrites.ReplacedFilesSubsystem;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.node.subsystem.replication.replica.ReplicaRole;
import io.vedette.node.subsystem.snapshot.SnapshotFile;
import io.vedette.node.subsystem.snapshot.SnapshotPorts;
import io.vedette.node.subsystem.snapshot.SnapshotSettings;
import io.vedette.node.subsystem.snapshot.SnapshotSubsystem;
import io.vedette.node.subsystem.snapshot.SnapshotTarget;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.rdb.RdbDraft;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a former master preserves its own writes before it starts new data files. */
class DataReplacementTest implements SnapshotPorts, SnapshotFile, AofDisk {
  private static final LinkEvent.Origin ORIGIN =
      new LinkEvent.Origin(new MasterEpoch(1, 0, 0), List.of(), 0);

  enum Cause {
    FULL_RESYNC,
    RELEASE,
    REMOVAL
  }

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final Queue<Runnable> preservationTasks = new ArrayDeque<>();
  private final Queue<AofTaskResult> aofResults = new ArrayDeque<>();
  private final List<SnapshotTarget> newFiles = new ArrayList<>();
  private SnapshotSubsystem snapshots;
  private AofSubsystem aof;

  @TempDir private Path directory;

  @BeforeEach
  void writeAndFollow() throws IOException {
    CopyDescriptor descriptor = new CopyDescriptor(directory, 0, true);
    Replication replication = rig.replication;
    snapshots =
        new SnapshotSubsystem(rig.copy, descriptor, replication, rig.snapshots, Optional.of(this));
    aof =
        new AofSubsystem(
            rig.copy, descriptor, replication, snapshots.snapshots(), Optional.of(this), false);
    PreservationQueue queue =
        new PreservationQueue(rig.copy, snapshots.snapshots(), Optional.of(preservationTasks::add));
    new LostWritesSubsystem(rig.copy, descriptor, replication, aof, queue)
        .onStart(Optional.empty());
    new ReplacedFilesSubsystem(rig.copy, descriptor, replication, snapshots.saver(), aof, queue);
    Files.writeString(snapshots.saver().settings().path(), "old snapshot");
    rig.connect().send("SET unique 1");
    replication.follow(new Endpoint("master", 6379), 0, rig.nowMs);
  }

  @ParameterizedTest
  @CsvSource({
    "FULL_RESYNC, true", "FULL_RESYNC, false",
    "RELEASE, true", "RELEASE, false",
    "REMOVAL, true", "REMOVAL, false"
  })
  void lostWritesAreSavedBeforeANewRdbOrAofIsStarted(Cause cause, boolean hasAof) throws Exception {
    replaceData(cause);
    requestNewFile(hasAof);
    assertThat(directory.resolve("replaced")).as("written by the shard's thread").doesNotExist();
    while (!preservationTasks.isEmpty()) {
      tick();
      assertThat(newFiles).isEmpty();
      preservationTasks.remove().run();
    }
    try (Stream<Path> files = Files.list(directory.resolve("lost-writes"))) {
      assertThat(files.toList().getFirst()).content().contains("unique");
    }
    tick();
    assertThat(newFiles).extracting(SnapshotTarget::aofBase).containsExactly(hasAof);
  }

  @Test
  void theFilesOfARemovedCopyAreKeptInTheBackground() {
    replaceData(Cause.REMOVAL);
    runPreservationTasks();
    assertThat(directory.resolve("replaced/dump.rdb")).hasContent("old snapshot");
  }

  @Test
  void aFailureToSaveLostWritesDoesNotBlockNewDataFiles() throws Exception {
    Files.createFile(directory.resolve("lost-writes"));
    Files.createFile(directory.resolve("replaced"));
    replaceData(Cause.FULL_RESYNC);
    requestNewFile(true);
    runPreservationTasks();
    tick();
    assertThat(newFiles).hasSize(1);
  }

  @Test
  void aCopyThatWasRemovedBeforeItHadARoleDeletesExpiredKeysAsAMaster() {
    ShardRig restarted = new ShardRig(DebugAccess.NO);
    restarted.replication.restore(RecoveredState.History.NONE, 1);
    restarted.replication.discardData(false);
    restarted.replication.becomeMaster(2);

    assertThat(restarted.keyspace.expiryPolicy().mayDelete()).isTrue();
  }

  private void replaceData(Cause cause) {
    if (cause == Cause.REMOVAL) {
      rig.replication.discardData(true);
      return;
    }
    ReplicaRole role = rig.replication.replicaRole();
    if (cause == Cause.RELEASE) {
      rig.replication
          .replicaRole()
          .limitFullResyncs(
              _ -> new SnapshotMemory.Room(600, 400, 100, 0, false), ReloadableFiles.NONE);
      SnapshotSize size = new SnapshotSize(600, 0, 0, false);
      role.onLink(new LinkEvent.Receiving(1, 1, size, ORIGIN), rig.nowMs);
      assertThat(rig.replication.isDataReleased()).isTrue();
    }
    SnapshotIdentity identity = new SnapshotIdentity("a".repeat(40), 0, 0, 1, Map.of());
    Keyspace data = new Keyspace(16, new Random(1), (_, _) -> {});
    role.onLink(new LinkEvent.Loaded(1, identity, data, ORIGIN), rig.nowMs);
  }

  private void requestNewFile(boolean hasAof) throws Exception {
    if (hasAof) {
      rig.config.change(List.of("appendonly", "yes"), false);
      aof.onStart(Optional.empty());
    } else {
      snapshots.saver().saving().schedule();
    }
  }

  private void runPreservationTasks() {
    while (!preservationTasks.isEmpty()) {
      preservationTasks.remove().run();
    }
  }

  private void tick() {
    aof.tick();
    if (!aofResults.isEmpty()) {
      rig.on(aofResults.remove());
    }
    aof.tick();
    snapshots.tick();
  }

  @Override
  public SnapshotFile open(SnapshotTarget target, long number, SnapshotSettings settings) {
    newFiles.add(target);
    return this;
  }

  @Override
  public void submit(long chain, AofTask task) {
    aofResults.add(
        new AofTaskResult(chain, task, null, false, false, 0, 0, AofManifest.empty(), null));
  }

  @Override
  public void submitCheck(long chain, AofTask.Check check) {
    // These files never go missing.
  }

  @Override
  public boolean submitAndAwait(long chain, AofTask task, long maxNs) {
    submit(chain, task);
    return false;
  }

  @Override
  public long completedFsyncs() {
    return 0;
  }

  @Override
  public void wakeAfter(long delayNs) {
    // The test ticks explicitly.
  }

  @Override
  public void requestSlice() {
    // Only the start of a file matters.
  }

  @Override
  public void write(RdbDraft draft) {
    // Only the start of a file matters.
  }

  @Override
  public void end() {
    // Only the start of a file matters.
  }

  @Override
  public void abort() {
    // Only the start of a file matters.
  }
}
