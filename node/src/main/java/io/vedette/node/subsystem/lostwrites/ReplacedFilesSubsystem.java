package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.aof.AofDirectives;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.aof.backlog.AofBacklogReader;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.node.subsystem.snapshot.SnapshotSaver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a shard copy's files before a full resync replaces data that the master may not have. An
 * ordinary failover loses only a short tail of the log, which {@link LostWritesSubsystem} saves.
 */
public final class ReplacedFilesSubsystem implements Subsystem, ReplicationListener {
  private static final String METRICS =
      """
      replaced_data_sets vedette_replaced_data_sets_total 1 \
      Times that data files were kept before a master's data replaced them
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  /**
   * If more of the log than this has diverged, the data files are kept, because a lost-writes file
   * may be incomplete.
   */
  private static final long MAX_TAIL_BYTES = 16L << 20;

  private static final String MAY_LACK_WRITES = "may lack writes that this copy has";

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private sealed interface Result extends SubsystemMessage {}

  private record Kept(Path directory, String reason, long keys) implements Result {}

  /** There are no files, or a lost-writes file covers the difference. */
  private record Skipped() implements Result {}

  private record Failed(String reason) implements Result {}

  private final ShardCopyContext copy;
  private final CopyDescriptor descriptor;
  private final Replication replication;
  private final RdbSaver saver;
  private final AofSubsystem aof;
  private final PreservationQueue preservation;

  /** The offset of the snapshot that was loaded at startup, until its history is replaced. */
  private long loadedOffset = SnapshotSaver.NOTHING;

  private long replaced;

  public ReplacedFilesSubsystem(
      ShardCopyContext copy,
      CopyDescriptor descriptor,
      Replication replication,
      RdbSaver saver,
      AofSubsystem aof,
      PreservationQueue preservation) {
    this.copy = copy;
    this.descriptor = descriptor;
    this.replication = replication;
    this.saver = saver;
    this.aof = aof;
    this.preservation = preservation;
    copy.messages().register(Result.class, this::on);
    replication.addListener(this);
  }

  @Override
  public void onStart(Optional<RecoveredState> data) {
    data.filter(loaded -> loaded.aof().isEmpty())
        .ifPresent(loaded -> loadedOffset = loaded.history().offsetBytes());
  }

  @Override
  public void beforeReplacement(long sharedBytes, boolean isEmpty) {
    long savedOffset = Math.max(loadedOffset, saver.lastSavedOffset());
    loadedOffset = SnapshotSaver.NOTHING;
    boolean isDiverged =
        sharedBytes == ReplicationHistory.UNKNOWN
            // An unknown history counts as diverged only in a cluster. A Redis master never reports
            // a shared history, so each of its resyncs would count.
            ? descriptor.isMember()
            : sharedBytes < savedOffset || sharedBytes < replication.offset() - MAX_TAIL_BYTES;
    // Do not overwrite the previous generation with an empty copy's files. The deletions of an
    // unfinished script are in no file.
    if (copy.keyspace().size() == 0 && !replication.log().isInTransaction()) {
      return;
    }
    if (isEmpty || isDiverged) {
      keepFilesIf(() -> true, isEmpty ? "is empty" : MAY_LACK_WRITES);
    } else if (sharedBytes != ReplicationHistory.UNKNOWN && sharedBytes < replication.offset()) {
      // A rewrite may have merged the lost writes into the AOF's base, from which no lost-writes
      // file can be made.
      aof.place()
          .ifPresent(files ->
              keepFilesIf(() -> !AofBacklogReader.holds(files, sharedBytes), MAY_LACK_WRITES));
    }
  }

  /** Queues a task that keeps the files. The condition runs in that task, so it may read them. */
  private void keepFilesIf(BooleanSupplier isNeeded, String reason) {
    Path directory = descriptor.directory();
    Path snapshot = saver.settings().path();
    Path aofDirectory = directory.resolve(copy.settings().get(AofDirectives.APPENDDIRNAME));
    long keys = copy.keyspace().size();
    preservation.add(() -> {
      try {
        Optional<Path> kept =
            isNeeded.getAsBoolean()
                ? ReplacedFiles.keep(directory, snapshot, aofDirectory)
                : Optional.empty();
        return kept.isPresent() ? new Kept(kept.get(), reason, keys) : new Skipped();
      } catch (IOException | RuntimeException | Error e) {
        return new Failed(e.toString());
      }
    });
  }

  private void on(Result result) {
    switch (result) {
      case Kept kept -> {
        replaced++;
        LOG.warn(
            "The master's data set {}, and replaces {} keys. The previous data files are kept in"
                + " {}; delete that directory when you no longer need them.",
            kept.reason(),
            kept.keys(),
            kept.directory());
      }
      case Skipped _ -> {}
      case Failed failed ->
          LOG.error(
              "Could not keep the data files that a full resync replaces: {}", failed.reason());
    }
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.REPLICATION) {
      out.count("replaced_data_sets", replaced);
    }
  }
}
