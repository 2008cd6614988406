package io.vedette.node.subsystem.aof;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.RecoveredAof;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the {@link AppendOnlyFile} to a shard copy. The replication stream goes to the disk
 * thread; results return as messages and release the replies that waited for an fsync.
 */
public final class AofSubsystem implements Subsystem, AofContext, AofListener {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(AofDirectives.all(), AofInfo.METRICS);

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardCopyContext copy;
  private final WriteStream stream;
  private final FileSnapshots snapshots;
  private final AofSettings own;
  private final boolean isMember;
  private final AofDisk disk;
  private final AppendOnlyFile aof;
  private final Optional<AofLock> lock;
  private FsyncPolicy configured = AofDirectives.APPENDFSYNC.defaultValue();
  private boolean mayPromise;
  private Runnable storedListener = () -> {};

  /**
   * Creates the subsystem.
   *
   * @param files replaces the actor that writes the files, if present
   * @param guardsFiles whether the files are locked and checked
   */
  public AofSubsystem(
      ShardCopyContext copy,
      CopyDescriptor place,
      WriteStream stream,
      FileSnapshots snapshots,
      Optional<AofDisk> files,
      boolean guardsFiles) {
    this.copy = copy;
    this.stream = stream;
    this.snapshots = snapshots;
    this.own =
        new AofSettings(
            place.directory().resolve(copy.settings().get(AofDirectives.APPENDDIRNAME)),
            copy.settings().get(AofDirectives.APPENDFILENAME));
    own.refusesWhileHung = place.isMember();
    this.isMember = place.isMember();
    this.lock =
        guardsFiles
            ? Optional.of(new AofLock(own.directory, own.fileName, place.port()))
            : Optional.empty();
    this.disk = files.orElseGet(this::disk);
    this.aof =
        new AppendOnlyFile(
            own,
            stream.log(),
            this,
            new FileBaseSnapshots(own.directory, stream, snapshots, disk),
            disk,
            this);
    copy.commands().registerLazily(CommandCategory.ADMIN, all -> AofCommands.register(all, aof));
    copy.messages().register(AofMessage.class, this::on);
    follow(copy.settings());
  }

  public AppendOnlyFile appendOnly() {
    return aof;
  }

  private AofDisk disk() {
    return new AofAdapter(
        new AofFiles(own.directory, own.fileName, lock),
        copy.ports(),
        () -> !stream.isReplica() && stream.hasEverHadReplicas());
  }

  private void follow(CopySettings settings) {
    settings.subscribe(
        List.of(
            AofDirectives.NO_APPENDFSYNC_ON_REWRITE,
            AofDirectives.AUTO_AOF_REWRITE_PERCENTAGE,
            AofDirectives.AUTO_AOF_REWRITE_MIN_SIZE,
            AofDirectives.AOF_TIMESTAMP_ENABLED),
        () -> {
          own.skipsFsyncWhileSaving = settings.get(AofDirectives.NO_APPENDFSYNC_ON_REWRITE);
          own.rewritePercentage = settings.get(AofDirectives.AUTO_AOF_REWRITE_PERCENTAGE);
          own.rewriteMinBytes = settings.get(AofDirectives.AUTO_AOF_REWRITE_MIN_SIZE);
          own.timestamps = settings.get(AofDirectives.AOF_TIMESTAMP_ENABLED);
          choosePolicy();
        });
    settings.subscribe(
        AofDirectives.APPENDONLY,
        value -> {
          own.enabled = value;
          aof.settingsChanged();
        });
    settings.subscribe(
        AofDirectives.APPENDFSYNC,
        value -> {
          configured = value;
          choosePolicy();
        });
  }

  /** Sets whether write confirmations need the disk, which forces {@code appendfsync always}. */
  public void confirms(boolean confirms) {
    own.confirmsOnDisk = confirms;
    choosePolicy();
  }

  /** Allows an {@link FsyncPromise} once no rollback can start a release that would break it. */
  public void onFeatureLevel(FeatureLevel level) {
    if (!mayPromise && level.isAtLeast(FeatureLevel.RELEASE_0_11)) {
      mayPromise = true;
      choosePolicy();
    }
  }

  private void choosePolicy() {
    own.acknowledgesOnlyFsynced =
        mayPromise && configured == FsyncPolicy.ALWAYS && !own.skipsFsyncWhileSaving;
    own.policy = own.confirmsOnDisk ? FsyncPolicy.ALWAYS : configured;
    own.isForConfirmations = own.policy != configured;
    aof.settingsChanged();
  }

  /**
   * Sets the action that runs whenever {@link AppendOnlyFile#writtenOffset} changes, before
   * anything is acknowledged.
   */
  public void setStoredListener(Runnable listener) {
    storedListener = listener;
  }

  /** Returns the location of the AOF; empty while none is active. */
  public Optional<AofLocation> place() {
    return aof.isManifestCommitted()
        ? Optional.of(new AofLocation(own.directory, own.fileName, true))
        : Optional.empty();
  }

  // ---- subsystem lifecycle

  /** Locks an enabled AOF before it is loaded, because a load can truncate it. Blocks. */
  public void lockFiles() throws IOException {
    if (own.enabled && lock.isPresent()) {
      lock.get().acquire();
    }
  }

  @Override
  public void retire() {
    // A replica still receives its master's stream after the final fsync.
    long durable = Math.min(aof.durableOffset(), stream.writtenOffset());
    boolean isIntact = durable == stream.writtenOffset() || durable > 0 && aof.failure() == null;
    if (isMember && aof.isManifestCommitted() && isIntact) {
      new AofAtShutdown(stream.identity().epoch(), durable, stream.offset()).write(own.directory);
    }
    lock.ifPresent(AofLock::close);
  }

  /** Continues the loaded AOF if possible, and otherwise replaces it, unless it is damaged. */
  @Override
  public void onStart(Optional<RecoveredState> data) {
    RecoveredAof read = data.flatMap(RecoveredState::aof).orElse(null);
    disk.adoptFiles(isMember || read != null || data.filter(this::supersedesAof).isPresent());
    boolean isResumed = read != null && read.manifest().lastIncrement().isPresent();
    if (isResumed) {
      aof.resume(
          read.manifest(),
          read.validBytes(),
          read.baseBytes(),
          read.incrementBytes(),
          read.checksummed());
    } else if (!stream.isDataReleased()) {
      aof.start();
    }
    if (isMember) {
      inheritPromise(isResumed);
      AofAtShutdown.delete(own.directory);
    }
  }

  /** A record proves nothing about files that an operator has truncated after a shutdown. */
  private void inheritPromise(boolean isResumed) {
    if (Files.exists(own.directory.resolve(AofFile.FSYNC_PROMISE))) {
      boolean isTruncated =
          AofAtShutdown.read(own.directory)
              .filter(end -> stream.offset() < end.writtenOffset())
              .isPresent();
      aof.promise().inherit(isResumed && !isTruncated);
    }
  }

  /** Whether a loaded snapshot has data and is newer than the AOF, which need not be kept then. */
  private boolean supersedesAof(RecoveredState snapshot) {
    return snapshot.entries() > 0
        && !new AofLocation(own.directory, own.fileName, false)
            .isNewerThan(own.directory.getFileSystem().getPath(snapshot.source()));
  }

  @Override
  public void tick() {
    aof.tick();
    if (!own.enabled && aof.isIdle()) {
      lock.ifPresent(AofLock::release);
    }
  }

  @Override
  public long idleUntilMs() {
    return aof.isIdle() ? TickPacer.IDLE : TickPacer.BUSY;
  }

  @Override
  public Runnable afterMessageHook() {
    return aof::afterBatch;
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.PERSISTENCE) {
      AofInfo.report(out, aof, copy.clock().monotonicNs());
    }
  }

  // ---- disk results

  private void on(AofMessage message) {
    switch (message) {
      case AofTaskResult result -> aof.done(result);
      case AofMessage.LoopWasBlocked blocked -> {
        copy.held().delays().recordBlockedWrite(blocked.durationMs());
        aof.onLoopWasBlocked(blocked.sampledMs());
      }
      case AofMessage.WakeUp _ -> aof.onWakeUp();
    }
  }

  @Override
  public void onDurable(long offset) {
    copy.held().delays().beginDiskResult();
    copy.held().onStored(aof.replyOffset());
    diskChanged();
    copy.held().delays().endDiskResult();
  }

  @Override
  public void onStored() {
    copy.held().delays().beginDiskResult();
    storedListener.run();
    copy.held().onStored(aof.replyOffset());
    stream.onStored(copy.clock().monotonicMs());
    copy.held().delays().endDiskResult();
  }

  @Override
  public void onGroupClosed() {
    stream.sendToReplicas();
  }

  @Override
  public void onDurabilityLost() {
    copy.held().drop(aof.promisesFsync());
    diskChanged();
  }

  private void diskChanged() {
    stream.onDurabilityChanged(copy.clock().monotonicMs());
  }

  @Override
  public void onDisabled() {
    stream.onAofDisabled();
  }

  @Override
  public void logInfo(String text) {
    LOG.info("{}", text);
  }

  @Override
  public void warn(String text) {
    LOG.warn("{}", text);
  }

  // ---- services for the append-only file

  @Override
  public AofAnnotation.History history() {
    ReplicationHistory history = stream.history();
    SnapshotIdentity at = stream.identity();
    return new AofAnnotation.History(
        at.replicationId(),
        at.offsetBytes(),
        history.secondId(),
        history.secondOffset(),
        at.epoch(),
        at.database());
  }

  @Override
  public void forceSelect() {
    stream.forceSelect();
  }

  @Override
  public boolean isReplica() {
    return stream.isReplica();
  }

  @Override
  public boolean isSaving() {
    return snapshots.isOpen();
  }

  @Override
  public long awaitedOffset() {
    return copy.held().awaitedOffset();
  }

  @Override
  public int heldReplies() {
    return copy.held().size();
  }

  @Override
  public boolean awaitsReplicas() {
    return copy.held().unconfirmed() > 0 && stream.hasEverHadReplicas();
  }

  @Override
  public long totalHeldWrites() {
    return copy.held().totalWrites();
  }

  @Override
  public long totalReleasedWrites() {
    return copy.held().releasedWrites();
  }

  @Override
  public long nowNs() {
    return copy.clock().monotonicNs();
  }

  @Override
  public long unixSeconds() {
    return copy.clock().wallMs() / 1000;
  }
}
