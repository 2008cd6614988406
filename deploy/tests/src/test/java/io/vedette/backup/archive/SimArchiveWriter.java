package io.vedette.backup.archive;

import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.Sha256;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.Replication;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Writes an archive in the real format for the simulation, in place of the archiver's threads. */
public final class SimArchiveWriter {
  private static final int CUTS_PER_LOG = 8;

  /** The part of a shard's history that is stored without a gap. */
  private record Stored(String history, long start, long end) {}

  private final ArchiveFiles files;
  private final LongSupplier clockMs;
  private final Map<String, Stored> streams = new HashMap<>();
  private final List<ArchivedCut> log = new ArrayList<>();

  /** Continues after the archive's last cut, whichever site has recorded it. */
  public SimArchiveWriter(BackupStorage destination, LongSupplier clockMs, long term)
      throws IOException {
    this.files = new ArchiveFiles(destination, clockMs, term);
    this.clockMs = clockMs;
    files.lastCut().ifPresent(log::add);
    for (ArchivedCut cut : log) {
      for (int i = 0; i < cut.shards().size(); i++) {
        ArchivedShard shard = cut.shards().get(i);
        streams.put(
            shard.name(), new Stored(shard.history(), shard.streamStart(), cut.offsets().get(i)));
      }
    }
  }

  /** Stores a master's stream up to its position, and returns whether the stream has a base. */
  public boolean storeStream(ShardPosition position, Replication master) throws IOException {
    String history = position.replicationId();
    Stored stored = streams.get(position.shard());
    if (stored != null && !stored.history.equals(history)) {
      stored = branch(stored, master);
    }
    if (stored == null
        || stored.end < master.log().firstOffset()
        || stored.end > position.offset()) {
      stored = new Stored(history, position.offset(), position.offset());
    }
    streams.put(position.shard(), stored);
    if (stored.end < position.offset()) {
      byte[] bytes = read(master.log(), stored.end, position.offset());
      files.writeSegment(position.shard(), history, stored.end, bytes, bytes.length);
      streams.put(position.shard(), new Stored(history, stored.start, position.offset()));
    }
    return new Timelines(files.branches()).basesOf(history, files.bases()).ceilingKey(stored.start)
        != null;
  }

  private Stored branch(Stored before, Replication master) throws IOException {
    String path =
        new Timelines(files.branches())
            .family(before.history).entrySet().stream()
                .map(one -> one.getKey() + ":" + Math.min(one.getValue(), Integer.MAX_VALUE))
                .collect(Collectors.joining(","));
    long shared = master.history().sharedBytes(path, master.offset());
    if (shared == Timelines.UNRELATED) {
      return null;
    }
    String history = master.history().id();
    files.writeBranch(
        new HistoryBranch(clockMs.getAsLong(), before.history, history, shared, files.term()));
    long end = Math.min(shared, before.end);
    return new Stored(history, Math.min(before.start, end), end);
  }

  private static byte[] read(ReplicationLog log, long from, long to) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (LogReader reader = log.read(from)) {
      while (reader.position() < to) {
        int length = (int) Math.min(reader.readable(), to - reader.position());
        bytes.write(reader.array(), reader.from(), length);
        reader.advance(length);
      }
    }
    return bytes.toByteArray();
  }

  public void storeBase(String shard, StreamPosition at, byte[] rdb) throws IOException {
    BackupStorage base = files.directory(files.newBaseDirectory());
    BackupFile file =
        new BackupFile(
            shard + ".rdb",
            shard,
            BackupFile.NONE,
            rdb.length,
            Sha256.of(rdb),
            at.history(),
            at.offset(),
            false);
    base.write(file.name(), rdb);
    base.write(
        BackupManifest.NAME,
        new BackupManifest(Optional.empty(), List.of(file), Map.of()).toBytes());
  }

  /** Records a cut whose streams are stored. */
  public void record(Cut cut) throws IOException {
    List<ArchivedShard> shards =
        cut.shards().stream()
            .map(at ->
                new ArchivedShard(
                    at.shard(),
                    at.replicationId(),
                    at.slots().toString(),
                    at.hidesOtherSlots(),
                    streams.get(at.shard()).start,
                    false,
                    at.placement()))
            .toList();
    List<Long> offsets = cut.shards().stream().map(ShardPosition::offset).toList();
    long previousMs = log.isEmpty() ? 0 : log.getLast().timeMs();
    log.add(
        new ArchivedCut(cut.timeMs(), cut.timeMs(), previousMs, shards, offsets, List.of(), ""));
    files.writeLog(log.getFirst().timeMs(), CutLog.encode(log));
    if (log.size() >= CUTS_PER_LOG) {
      log.subList(0, log.size() - 1).clear();
    }
  }
}
