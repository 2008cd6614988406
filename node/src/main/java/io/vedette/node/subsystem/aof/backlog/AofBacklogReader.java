package io.vedette.node.subsystem.aof.backlog;

import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.aof.AofReader;
import io.vedette.protocol.aof.AofScanner;
import io.vedette.protocol.aof.AofSource;
import io.vedette.protocol.aof.AofVisitor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a range of the replication stream from the incremental AOF files, verifying checksums and
 * skipping annotations. Uses blocking I/O; confined to one thread at a time.
 */
public final class AofBacklogReader implements AutoCloseable {
  private record Part(FileChannel channel, long start) {}

  private final BacklogRange range;
  private final List<Part> parts = new ArrayList<>();
  private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
  private AofScanner scanner;
  private long position;

  private AofBacklogReader(BacklogRange range) {
    this.range = range;
    this.position = range.from();
  }

  /**
   * Opens the files that hold the range.
   *
   * @throws IOException if they do not hold it, or cannot be read
   */
  static AofBacklogReader open(BacklogRange range) throws IOException {
    AofBacklogReader files = new AofBacklogReader(range);
    try {
      files.openParts();
      return files;
    } catch (IOException e) {
      files.close();
      throw e;
    }
  }

  /**
   * Visits the stream from the start of the incremental file that contains an offset, because the
   * selected database is known only there.
   *
   * @throws IOException if no file contains the offset, or one cannot be read
   */
  public static void show(AofLocation place, long offset, AofVisitor visitor) throws IOException {
    BacklogRange range =
        new BacklogRange(0, place.directory(), place.fileName(), offset, Long.MAX_VALUE);
    try (AofBacklogReader files = open(range)) {
      for (Part part : files.parts) {
        AofReader.read(
            new AofSource(part.channel()::read, part.channel().size()),
            new AofScanner(visitor, part.start()),
            0,
            _ -> {});
      }
    } catch (AofException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns whether the files hold the stream from this offset on, as single commands. */
  public static boolean holds(AofLocation place, long offset) {
    try (AofBacklogReader _ =
        open(new BacklogRange(0, place.directory(), place.fileName(), offset, Long.MAX_VALUE))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private void openParts() throws IOException {
    Path manifest = range.directory().resolve(AofManifest.fileName(range.fileName()));
    try {
      for (AofFile file : AofManifest.parse(Files.readAllBytes(manifest)).increments()) {
        FileChannel channel =
            FileChannel.open(range.directory().resolve(file.name()), StandardOpenOption.READ);
        parts.add(new Part(channel, startOf(channel)));
      }
    } catch (AofException e) {
      throw new IOException(e.getMessage(), e);
    }
    while (parts.size() > 1 && isPassed(parts.get(1))) {
      parts.removeFirst().channel().close();
    }
    if (parts.isEmpty() || !isPassed(parts.getFirst())) {
      throw new IOException("the append only file starts after the requested offset");
    }
  }

  /** Whether the file starts at or before the range, allowing for a SELECT in its header. */
  private boolean isPassed(Part part) {
    return part.start() >= 0
        && part.start() + AofAnnotation.History.MAX_SELECT_BYTES <= range.from();
  }

  /** Returns the start offset of an incremental file; -1 if it is not recorded. */
  private static long startOf(FileChannel channel) throws IOException {
    ByteBuffer head = ByteBuffer.allocate(AofAnnotation.HISTORY_BYTES);
    while (head.hasRemaining() && channel.read(head, head.position()) >= 0) {}
    return AofAnnotation.parse(head.array(), 0, head.position())
            instanceof AofAnnotation.History line
        ? line.streamOffset()
        : -1;
  }

  /**
   * Returns the next bytes of the range, at least one.
   *
   * @throws IOException if there are none, as in a corrupt or truncated file
   */
  byte[] next() throws IOException {
    piece.reset();
    while (piece.size() == 0) {
      if (parts.isEmpty() || position >= range.to()) {
        throw new IOException("the append only file ends at offset " + position);
      }
      if (scanner == null) {
        scanner = new AofScanner(new Collector(), parts.getFirst().start());
      }
      readNextBlock();
    }
    return piece.toByteArray();
  }

  private void readNextBlock() throws IOException {
    boolean more;
    try {
      // The file may still be growing.
      more = scanner.advance(new AofSource(parts.getFirst().channel()::read, Long.MAX_VALUE));
    } catch (AofException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (!more) {
      parts.removeFirst().channel().close();
      scanner = null;
    }
  }

  /** Collects the bytes in the range that have not been returned yet. */
  private final class Collector implements AofVisitor {
    @Override
    public void onCommands(
        byte[] bytes, int offset, int length, long filePosition, long streamOffset)
        throws AofException {
      if (position == range.to()) {
        return;
      }
      if (streamOffset > position) {
        throw new AofException(
            "the append only file has a gap from offset " + position + " to " + streamOffset);
      }
      long end = Math.min(streamOffset + length, range.to());
      if (end > position) {
        piece.write(bytes, offset + (int) (position - streamOffset), (int) (end - position));
        position = end;
      }
    }

    @Override
    public void onHistory(AofAnnotation.History history) {
      // Nothing to do: offsets continue across replication IDs, and PSYNC has checked the ID.
    }
  }

  @Override
  public void close() throws IOException {
    for (Part part : parts) {
      part.channel().close();
    }
    parts.clear();
  }
}
