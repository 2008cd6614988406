package io.vedette.node.subsystem.snapshot;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.runtime.file.OwnedDirectory;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up RDB persistence for a shard copy: SAVE, BGSAVE and save points. */
public final class SnapshotSubsystem implements Subsystem {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(SnapshotDirectives.all(), SnapshotInfo.METRICS);

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardCopyContext copy;
  private final WriteStream stream;
  private final SaveSettings own = new SaveSettings();
  private final FileSnapshots snapshots;
  private final RdbSaver saver;

  /**
   * Creates the subsystem.
   *
   * @param files replaces the actors that write snapshot files, if present
   */
  public SnapshotSubsystem(
      ShardCopyContext copy,
      CopyDescriptor descriptor,
      WriteStream stream,
      KeyspaceSnapshots source,
      Optional<SnapshotPorts> files) {
    this.copy = copy;
    this.stream = stream;
    own.directory = new OwnedDirectory(descriptor.directory());
    BackgroundScheduler.Job job =
        copy.background().newJob(BackgroundScheduler.Kind.SNAPSHOT, () -> snapshots().slice());
    this.snapshots =
        new FileSnapshots(
            source,
            files.orElseGet(() -> new SnapshotFileAdapter(copy.ports(), job, own)),
            () -> own.file,
            copy.clock()::monotonicNs);
    this.saver =
        new RdbSaver(
            snapshots,
            own,
            new RdbSaver.Copy(
                stream::identity,
                copy.stats()::changes,
                copy.clock()::monotonicMs,
                copy.clock()::wallMs,
                text -> LOG.info("{}", text)));
    copy.commands()
        .registerLazily(CommandCategory.ADMIN, all -> SaveCommands.register(all, saver))
        .after("flushall", saver::onFlushed);
    copy.messages().register(SnapshotFileEvent.class, snapshots::onEvent);
    follow(copy.settings());
  }

  public FileSnapshots snapshots() {
    return snapshots;
  }

  public RdbSaver saver() {
    return saver;
  }

  private void follow(CopySettings settings) {
    settings.subscribe(SnapshotDirectives.SAVE, saver.saving()::points);
    settings.subscribe(SnapshotDirectives.DBFILENAME, value -> own.fileName = value);
    settings.subscribe(
        SnapshotDirectives.STOP_WRITES_ON_BGSAVE_ERROR, on -> own.stopWritesOnError = on);
    settings.subscribe(
        SnapshotDirectives.RDB_SAVE_INCREMENTAL_FSYNC,
        on -> own.file = new SnapshotSettings(settings.get(SnapshotDirectives.RDBCHECKSUM), on));
  }

  @Override
  public void onStart(Optional<RecoveredState> data) {
    data.ifPresent(loaded -> saver.markRecovered(snapshotWallMs(loaded)));
  }

  /** Returns when the snapshot file was written; 0 if there is none. Blocks. */
  private long snapshotWallMs(RecoveredState loaded) {
    String seconds = loaded.fields().getOrDefault("ctime", "");
    try {
      return loaded.aof().isEmpty() && seconds.matches("\\d{1,12}")
          ? Long.parseLong(seconds) * 1000
          : Files.getLastModifiedTime(own.path()).toMillis();
    } catch (IOException _) {
      return 0;
    }
  }

  @Override
  public void tick() {
    if (!copy.state().isLoading()) {
      saver.tick();
    }
  }

  @Override
  public long idleUntilMs() {
    return !snapshots.isOpen() && !saver.hasWaiting() ? TickPacer.IDLE : TickPacer.BUSY;
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.PERSISTENCE) {
      out.flag("loading", copy.state().isLoading() || stream.isDataReleased())
          .count("async_loading", 0);
      SnapshotInfo.report(out, snapshots, saver, copy.clock().monotonicMs());
    }
  }
}
