package io.vedette.cli.check;

import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.check.RdbCheck;
import io.vedette.protocol.rdb.error.RdbException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Reads a whole RDB file and reports its content in the format of {@code redis-check-rdb}. */
public final class RdbFileCheck {
  private static final int PIECE_BYTES = 256 * 1024;

  private final PrintStream out;
  private final Map<String, String> aux = new HashMap<>();
  private RdbReader reader;

  public RdbFileCheck(PrintStream out) {
    this.out = out;
  }

  /** Auxiliary fields of the file that was checked. */
  public Map<String, String> aux() {
    return aux;
  }

  /** Size of the RDB, which may be followed by an AOF tail. */
  public long rdbBytes() {
    return reader.consumedBytes();
  }

  /**
   * Checks a file.
   *
   * @param name the file's name in the output
   * @return whether the whole file can be loaded
   */
  public boolean run(Path file, String name) throws IOException {
    out.printf(Locale.ROOT, "[offset 0] Checking RDB file %s%n", name);
    RdbCheck check = new RdbCheck(System.currentTimeMillis(), new Told());
    reader = new RdbReader(check);
    boolean good;
    try (InputStream in = Files.newInputStream(file)) {
      feed(in);
      good = reader.isComplete();
      if (!good) {
        error(Files.size(file), "Unexpected EOF reading RDB file", check);
      }
    } catch (RdbException e) {
      error(reader.position(), e.getMessage(), check);
      good = false;
    }
    if (good) {
      out.printf(
          Locale.ROOT,
          "[offset %d] %s%n",
          reader.consumedBytes(),
          reader.hadChecksum()
              ? "Checksum OK"
              : "RDB file was saved with checksum disabled: no check performed.");
      out.printf(Locale.ROOT, "[offset %d] \\o/ RDB looks OK! \\o/%n", reader.consumedBytes());
    }
    out.printf(Locale.ROOT, "[info] %d keys read%n", check.keys());
    out.printf(Locale.ROOT, "[info] %d expires%n", check.expiring());
    out.printf(Locale.ROOT, "[info] %d already expired%n", check.expired());
    return good;
  }

  private void feed(InputStream in) throws IOException, RdbException {
    byte[] piece = new byte[PIECE_BYTES];
    int length = in.read(piece);
    while (length > 0 && !reader.isComplete()) {
      reader.feed(piece, 0, length);
      length = in.read(piece);
    }
  }

  private void error(long position, String message, RdbCheck check) {
    out.println("--- RDB ERROR DETECTED ---");
    out.printf(Locale.ROOT, "[offset %d] %s%n", position, message);
    if (!check.lastKey().isEmpty()) {
      out.printf(Locale.ROOT, "[additional info] Last key read: '%s'%n", check.lastKey());
    }
  }

  private final class Told implements RdbCheck.Listener {
    @Override
    public void aux(String name, String value) {
      aux.put(name, value);
      out.printf(Locale.ROOT, "[offset %d] AUX FIELD %s = '%s'%n", reader.position(), name, value);
    }

    @Override
    public void database(int index) {
      out.printf(Locale.ROOT, "[offset %d] Selecting DB ID %d%n", reader.position(), index);
    }
  }
}
