package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.aof.backlog.AofBacklogReader;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofReader;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.LostWritesHeader;
import java.io.IOException;
import java.util.Optional;

/** Saves one set of lost writes to a file. Uses blocking I/O. */
final class LostWritesTask {
  private LostWritesTask() {}

  /** The message for the shard. */
  sealed interface Result extends SubsystemMessage {}

  /** The writes are in a file, or there were none to save. */
  record Saved(LostWritesDirectory.Kept kept) implements Result {}

  /** The file could not be written, so this many bytes of the replication stream are lost. */
  record Failed(long missingBytes, String reason) implements Result {}

  /**
   * The lost writes.
   *
   * @param files the AOF, for writes that are no longer in memory; empty if there is none
   */
  record Loss(LostWritesHeader head, DivergedLogTail tail, Optional<AofLocation> files) {
    /** Feeds all available lost writes, and possibly earlier ones, to the writer. */
    void show(LostWritesWriter text) throws IOException {
      boolean inMemory =
          !tail.moments().isEmpty() && tail.moments().getFirst().offset() <= head.sharedBytes();
      if (!inMemory && files.isPresent()) {
        try {
          AofBacklogReader.show(files.get(), head.sharedBytes(), text.splitter(0));
        } catch (IOException _) {
          // Bytes that cannot be read from the files count as missing.
        }
      }
      if (!tail.pieces().isEmpty()) {
        showMemory(text);
      }
    }

    private void showMemory(LostWritesWriter text) throws IOException {
      OffsetTimeline.Moment first = tail.moments().getFirst();
      AofScanner scanner = new AofScanner(text.splitter(first.database()), first.offset());
      try {
        AofReader.read(tail.source(), scanner, 0, _ -> {});
      } catch (AofException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
  }

  /** Writes and fsyncs the file. Never throws. */
  static Result save(Loss loss, LostWritesDirectory directory) {
    LostWritesHeader head = loss.head();
    try {
      return new Saved(directory.keep(head, loss.tail().moments(), loss::show));
    } catch (IOException | RuntimeException | Error e) {
      return new Failed(head.reachedBytes() - head.sharedBytes(), e.toString());
    }
  }
}
