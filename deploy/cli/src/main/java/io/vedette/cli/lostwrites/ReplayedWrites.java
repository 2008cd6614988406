package io.vedette.cli.lostwrites;

import io.vedette.protocol.aof.LostWritesHeader;
import io.vedette.runtime.file.SharedFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;

/**
 * Records which writes of a lost-writes file have been replayed, so that non-idempotent commands
 * such as INCR are not applied twice. Stored next to that file, with one {@code FIRST-LAST} line
 * per range.
 */
final class ReplayedWrites implements Closeable {
  private final Path path;
  private final BitSet numbers = new BitSet();

  /** Null unless a replay is running. */
  private OutputStream journal;

  private ReplayedWrites(Path path) {
    this.path = path;
  }

  static ReplayedWrites of(LostWritesFile file) throws IOException {
    ReplayedWrites played =
        new ReplayedWrites(Path.of(file.path() + LostWritesHeader.REPLAYED_SUFFIX));
    if (Files.exists(played.path)) {
      for (String line : Files.readAllLines(played.path)) {
        if (line.isEmpty()) {
          continue; // Padding from an interrupted SharedFile.write.
        }
        if (!line.matches("\\d{1,9}-\\d{1,9}")) {
          throw new IOException("invalid line in " + played.path + ": " + line);
        }
        String[] row = line.split("-");
        played.numbers.set(Integer.parseInt(row[0]), Integer.parseInt(row[1]) + 1);
      }
    }
    return played;
  }

  boolean has(LostWrite write) {
    return numbers.get(write.number());
  }

  /** Prepares for {@link #add}. */
  void open() throws IOException {
    save();
    journal = Files.newOutputStream(path, StandardOpenOption.APPEND);
  }

  /** Records a write in the file at once, without an fsync. */
  void add(LostWrite write) {
    try {
      journal.write(
          (write.number() + "-" + write.number() + "\n").getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    numbers.set(write.number());
  }

  /** Forgets a write that the database has rejected. The file follows at {@link #close}. */
  void remove(LostWrite write) {
    numbers.clear(write.number());
  }

  @Override
  public void close() throws IOException {
    if (journal != null) {
      journal.close();
      save();
    }
  }

  private void save() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int first = numbers.nextSetBit(0); first >= 0; ) {
      int end = numbers.nextClearBit(first);
      text.append(first).append('-').append(end - 1).append('\n');
      first = numbers.nextSetBit(end);
    }
    SharedFile.write(path, text.toString().getBytes(StandardCharsets.US_ASCII));
  }
}
