package io.vedette.node.subsystem.lostwrites;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.node.engine.ShardRuntime;
import io.vedette.node.subsystem.aof.backlog.AofBacklogReader;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.node.subsystem.lostwrites.DivergedLogTail.Piece;
import io.vedette.protocol.aof.AofCommandSplitter;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.LostWritesHeader;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Saves one set of lost writes to a file and then stops. Start it before the append-only file is
 * replaced, because the old files are deleted once the new ones exist.
 */
final class LostWritesActor {
  /** The size of the pieces in which large values are copied. */
  private static final int COPIED_BYTES = 64 * 1024;

  private LostWritesActor() {}

  /**
   * What was lost.
   *
   * @param files have what memory has not; empty: there are none
   */
  record Loss(LostWritesHeader head, DivergedLogTail tail, Optional<AofLocation> files) {
    /** Shows all that is still there of it, and perhaps more. */
    void show(LostWritesWriter text) throws IOException {
      boolean inMemory =
          !tail.moments().isEmpty() && tail.moments().getFirst().offset() <= head.sharedBytes();
      if (!inMemory && files.isPresent()) {
        try {
          AofBacklogReader.show(files.get(), head.sharedBytes(), new AofCommandSplitter(text, 0));
        } catch (IOException _) {
          // What they do not have counts as missing.
        }
      }
      if (!tail.pieces().isEmpty()) {
        showMemory(text);
      }
    }

    private void showMemory(LostWritesWriter text) throws IOException {
      OffsetTimeline.Moment first = tail.moments().getFirst();
      AofScanner scanner =
          new AofScanner(new AofCommandSplitter(text, first.database()), first.offset());
      byte[] copied = new byte[COPIED_BYTES];
      try {
        for (Piece piece : tail.pieces()) {
          if (piece.pages() == null) {
            scanner.feed(piece.array(), piece.from(), piece.length());
            continue;
          }
          for (int done = 0; done < piece.length(); done += COPIED_BYTES) {
            int part = Math.min(COPIED_BYTES, piece.length() - done);
            piece.pages().copyTo(piece.from() + done, copied, 0, part);
            scanner.feed(copied, 0, part);
          }
        }
      } catch (AofException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
  }

  /**
   * Begins at once, away from the copy's thread.
   *
   * @param kept hears there what became of it
   * @param failed hears there why nothing did
   */
  static void start(
      ShardRuntime ports,
      Loss loss,
      LostWritesDirectory directory,
      Consumer<LostWritesDirectory.Kept> kept,
      Consumer<String> failed) {
    Behavior<Void> keeping =
        Behaviors.setup(
            _ -> {
              try {
                LostWritesDirectory.Kept done =
                    directory.keep(loss.head(), loss.tail().moments(), loss::show);
                ports.shard().execute(() -> kept.accept(done));
              } catch (IOException | RuntimeException | Error e) {
                ports.shard().execute(() -> failed.accept(e.toString()));
              }
              return Behaviors.stopped();
            });
    ports.children().spawn(keeping, DispatcherSelector.blocking());
  }
}
