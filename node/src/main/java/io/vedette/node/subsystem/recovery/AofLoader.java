package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.RecoveredAof;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.execution.AofReplayer;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.aof.AofReader;
import io.vedette.protocol.aof.AofScanResult;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.AofSource;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.runtime.file.DurableFile;
import io.vedette.store.keyspace.Keyspace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Loads an append-only file: the base, then the incremental files in order. Uses blocking I/O.
 *
 * <p>An incomplete tail that a crash left in the last file is truncated. Corruption, or an
 * incomplete tail in any other file, fails the load, because later commands would be applied to the
 * wrong data.
 */
final class AofLoader {
  private final AofLocation place;
  private final AofManifest manifest;
  private final Keyspace keyspace;
  private final IncrAofVisitor visitor;
  private final LoadObserver observer;

  private RecoveredState.History history = RecoveredState.History.NONE;
  private Map<String, String> fields = Map.of();
  private long epoch;
  private long rdbEntries;
  private long doneBytes;
  private long baseBytes;
  private long incrementBytes;
  private long validBytes;
  private boolean checksummed;

  AofLoader(
      AofLocation place,
      AofManifest manifest,
      Keyspace keyspace,
      AofReplayer executor,
      LoadObserver observer) {
    this.place = place;
    this.manifest = manifest;
    this.keyspace = keyspace;
    this.visitor = new IncrAofVisitor(executor, keyspace.databases());
    this.observer = observer;
  }

  /** Returns the total size of the files to load. */
  static long bytes(AofLocation place, AofManifest manifest) throws LoadException {
    long sum = 0;
    for (AofFile file : manifest.toLoad()) {
      Path path = place.directory().resolve(file.name());
      try {
        sum += Files.size(path);
      } catch (IOException e) {
        String reason = "the file is listed in the manifest but can't be read: " + e;
        throw e instanceof NoSuchFileException
            ? LoadException.damaged(path, reason)
            : new LoadException(path, reason);
      }
    }
    return sum;
  }

  RecoveredState load() throws LoadException {
    List<AofFile> files = manifest.toLoad();
    for (AofFile file : files) {
      Path path = place.directory().resolve(file.name());
      boolean last = file.equals(files.getLast());
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        long size = channel.size();
        if (file.kind() == AofFile.Kind.BASE) {
          baseBytes = size;
          base(path, channel, last);
        } else {
          incrementBytes += size;
          validBytes = increment(path, channel, 0, last);
        }
        doneBytes += size;
      } catch (IOException e) {
        throw new LoadException(path, e.toString());
      }
    }
    return new RecoveredState(
        keyspace,
        history,
        epoch,
        rdbEntries + visitor.executed(),
        "append only file",
        Optional.of(new RecoveredAof(manifest, validBytes, baseBytes, incrementBytes, checksummed)),
        fields);
  }

  /** Loads a base file: an RDB, commands, or an RDB preamble with commands (Redis 4 to 6). */
  private void base(Path path, FileChannel channel, boolean last)
      throws IOException, LoadException {
    if (!isRdb(channel)) {
      increment(path, channel, 0, last);
      return;
    }
    channel.position(0);
    RdbContents rdb = RdbFile.load(path, channel, keyspace, new Shifted(doneBytes));
    rdbEntries = rdb.entries();
    history = rdb.history();
    epoch = rdb.epoch();
    fields = rdb.fields();
    if (rdb.bytes() < channel.size()) {
      increment(path, channel, rdb.bytes(), last);
    }
  }

  private boolean isRdb(FileChannel channel) throws IOException {
    ByteBuffer head = ByteBuffer.allocate(RdbFormat.MAGIC_BYTES);
    int count = channel.read(head, 0);
    return RdbFormat.begins(head.array(), count);
  }

  /** Replays a file's commands from a position; returns the end of its valid data. */
  private long increment(Path path, FileChannel channel, long from, boolean last)
      throws IOException, LoadException {
    long executedBefore = visitor.executed();
    visitor.beginFile(history.offsetBytes(), history.isKnown());
    AofScanner scanner = new AofScanner(visitor, history.offsetBytes(), from, Long.MAX_VALUE);
    AofScanResult end;
    try {
      end =
          AofReader.read(
              new AofSource(channel::read, channel.size()),
              scanner,
              from,
              at -> observer.onProgress(doneBytes + at));
    } catch (AofException e) {
      throw new LoadException(path, e.getMessage());
    }
    checksummed = scanner.isChecksummed();
    long executed = visitor.executed() - executedBefore;
    return switch (end) {
      case AofScanResult.Complete whole -> {
        reached(whole.streamOffset(), executed);
        incrementBytes -= from == 0 ? channel.size() - whole.fileBytes() : 0;
        yield whole.fileBytes();
      }
      case AofScanResult.Torn torn -> {
        long kept = cut(path, torn, last);
        reached(torn.streamOffset(), executed);
        yield kept;
      }
      case AofScanResult.Damaged damage ->
          throw LoadException.damaged(
              path,
              damage.position(),
              damage.reason()
                  + ". Back up the file and truncate it with 'vedette check-aof --fix "
                  + path
                  + "', or restore the data from a replica. The damage is");
    };
  }

  private long cut(Path path, AofScanResult.Torn torn, boolean last)
      throws IOException, LoadException {
    if (!last) {
      throw LoadException.damaged(
          path,
          torn.keepBytes(),
          torn.reason() + ", but this is not the last AOF file; the valid part ends");
    }
    if (!place.loadTruncated()) {
      throw new LoadException(
          path,
          torn.keepBytes(),
          torn.reason() + ", and aof-load-truncated is no; the valid part ends");
    }
    long size = Files.size(path);
    long end = DurableFile.cut(path, torn.keepBytes(), torn.closingLine());
    observer.warning(
        String.format(
            Locale.ROOT,
            "AOF %s has an incomplete end: %s; truncated from %d to %d bytes",
            path,
            torn.reason(),
            size,
            end));
    incrementBytes -= size - end;
    return end;
  }

  /** Updates the replication history after a file. Commands without a history clear it. */
  private void reached(long streamOffset, long executed) {
    AofAnnotation.History line = visitor.history();
    if (line != null) {
      epoch = Math.max(epoch, line.epoch());
      history =
          new RecoveredState.History(
              line.replicationId(),
              line.previousId(),
              line.previousEndOffset(),
              streamOffset,
              visitor.database());
    } else if (executed > 0) {
      history = RecoveredState.History.NONE;
    }
  }

  /** Converts progress within one file to progress over all files. */
  private final class Shifted implements LoadObserver {
    private final long by;

    Shifted(long by) {
      this.by = by;
    }

    @Override
    public void onStart(long bytes) {
      // The total for all files has already been reported.
    }

    @Override
    public void onProgress(long loaded) {
      observer.onProgress(by + loaded);
    }

    @Override
    public void keyLoaded() {
      observer.keyLoaded();
    }

    @Override
    public void writerMemory(long memory) {
      observer.writerMemory(memory);
    }

    @Override
    public void warning(String text) {
      observer.warning(text);
    }
  }
}
