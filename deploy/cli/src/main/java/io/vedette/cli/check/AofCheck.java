package io.vedette.cli.check;

import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Checks one AOF file, or all files of a manifest, with the output of {@code redis-check-aof} 7.
 * For Vedette's files it also verifies the checksums and that each file starts where the previous
 * one ends.
 */
public final class AofCheck {
  private static final String MANIFEST_SUFFIX = ".manifest";

  private final PrintStream out;
  private final InputStream answers;
  private final boolean fix;
  private final long untilUnixSeconds;

  /** The stream offset at which the next file must start; -1 if unknown. */
  private long expectedOffset = -1;

  /**
   * @param answers supplies the user's confirmation before a file is truncated
   * @param untilUnixSeconds the time to truncate to; 0 for none
   */
  public AofCheck(PrintStream out, InputStream answers, boolean fix, long untilUnixSeconds) {
    this.out = out;
    this.answers = answers;
    this.fix = fix;
    this.untilUnixSeconds = untilUnixSeconds;
  }

  /** Checks an AOF file or a manifest. Returns whether it is valid after any repairs. */
  public boolean run(Path file) throws IOException {
    try {
      if (!Files.isRegularFile(file)) {
        throw new CheckFailed("Cannot open file %s: No such file or directory", file);
      }
      if (isManifest(file)) {
        checkManifest(file);
      } else {
        out.println("Start checking Old-Style AOF");
        checkFile(file, file.toString(), "AOF", true);
      }
      return true;
    } catch (CheckFailed e) {
      out.println(e.getMessage());
      return false;
    }
  }

  private static boolean isManifest(Path file) throws IOException {
    if (file.toString().endsWith(MANIFEST_SUFFIX)) {
      return true;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(5), StandardCharsets.ISO_8859_1).equals("file ");
    }
  }

  private void checkManifest(Path file) throws IOException {
    out.println("Start checking Multi Part AOF");
    AofManifest manifest;
    try {
      manifest = AofManifest.parse(Files.readAllBytes(file));
    } catch (AofException e) {
      throw new CheckFailed("%s", e.getMessage());
    }
    Path directory = file.toAbsolutePath().getParent();
    List<AofFile> files = manifest.toLoad();
    boolean increments = false;
    for (AofFile one : files) {
      Path path = directory.resolve(one.name());
      boolean last = one.equals(files.getLast());
      if (one.kind() == AofFile.Kind.BASE) {
        boolean rdb = Files.isRegularFile(path) && IncrAofCheck.isRdb(path);
        out.printf(Locale.ROOT, "Start to check BASE AOF (%s format).%n", rdb ? "RDB" : "AOF");
        checkFile(path, one.name(), "BASE AOF", last);
      } else {
        if (!increments) {
          out.println("Start to check INCR files.");
          increments = true;
        }
        checkFile(path, one.name(), "INCR AOF", last);
      }
    }
    out.println("All AOF files and manifest are valid");
  }

  private void checkFile(Path path, String name, String kind, boolean last) throws IOException {
    if (!Files.isRegularFile(path)) {
      throw new CheckFailed("Cannot open file %s: No such file or directory, aborting...", path);
    }
    long size = Files.size(path);
    if (size == 0) {
      out.printf(Locale.ROOT, "%s %s is empty%n", kind, name);
      return;
    }
    long from = IncrAofCheck.isRdb(path) ? checkPreamble(path, name) : 0;
    long until = untilUnixSeconds > 0 ? untilUnixSeconds : Long.MAX_VALUE;
    IncrAofCheck whole = IncrAofCheck.scan(path, from, Long.MAX_VALUE);
    if (whole.isGood()) {
      checkOffsets(whole, name, from);
      IncrAofCheck wanted = until == Long.MAX_VALUE ? whole : IncrAofCheck.scan(path, from, until);
      if (!wanted.isGood()) {
        truncateAfterTimestamp(wanted, name, last);
        return;
      }
    }
    if (whole.isGood() && untilUnixSeconds > 0) {
      out.printf(
          Locale.ROOT, "Truncate nothing in AOF %s to timestamp %d%n", name, untilUnixSeconds);
    } else {
      analyzed(whole, path, name, from, size);
    }
    if (whole.isGood()) {
      out.printf(Locale.ROOT, "%s %s is valid%n", kind, name);
    } else {
      repair(whole, name, size, last);
    }
  }

  private long checkPreamble(Path path, String name) throws IOException {
    RdbFileCheck rdb = new RdbFileCheck(out);
    if (!rdb.run(path, name)) {
      throw new CheckFailed("RDB preamble of AOF file is not sane, aborting.");
    }
    out.println("RDB preamble is OK, proceeding with AOF tail...");
    String offset = rdb.aux().get("repl-offset");
    if (rdb.aux().containsKey("vedette-epoch") && offset != null && offset.matches("\\d{1,18}")) {
      expectedOffset = Long.parseLong(offset);
    }
    return rdb.rdbBytes();
  }

  private void checkOffsets(IncrAofCheck file, String name, long from) {
    if (from > 0 || !file.isChecksummed()) {
      return;
    }
    if (expectedOffset >= 0 && !file.head().follows(expectedOffset)) {
      throw new CheckFailed(
          "AOF %s begins at stream offset %d, but the previous file ends at %d",
          name, file.head().streamOffset(), expectedOffset);
    }
    expectedOffset = file.endOffset();
  }

  private void analyzed(IncrAofCheck file, Path path, String name, long from, long size)
      throws IOException {
    AofLineCounter lines = AofLineCounter.walk(path, from);
    if (lines.problem() != null) {
      boolean formatError = lines.problem().equals("format error");
      out.println(formatError ? "AOF " + name + " format error" : lines.problem());
    }
    if (file.isChecksummed() && !file.isGood()) {
      out.println(file.problem());
    }
    out.printf(
        Locale.ROOT,
        "AOF analyzed: filename=%s, size=%d, ok_up_to=%d, ok_up_to_line=%d, diff=%d%n",
        name,
        size,
        file.goodBytes(),
        lines.lines(),
        size - file.goodBytes());
  }

  private void repair(IncrAofCheck file, String name, long size, boolean last) throws IOException {
    if (!fix) {
      throw new CheckFailed("AOF %s is not valid. Use the --fix option to try fixing it.", name);
    }
    if (!last) {
      throw new CheckFailed("Failed to truncate AOF %s because it is not the last file", name);
    }
    long cutTo = file.bytesAfterCut();
    out.printf(
        Locale.ROOT,
        "This will shrink the AOF %s from %d bytes, with %d bytes, to %d bytes%n",
        name,
        size,
        size - cutTo,
        cutTo);
    out.print("Continue? [y/N]: ");
    out.flush();
    int answer = answers.read();
    if (answer != 'y' && answer != 'Y') {
      throw new CheckFailed("Aborting...");
    }
    file.cut();
    out.printf(Locale.ROOT, "Successfully truncated AOF %s%n", name);
  }

  private void truncateAfterTimestamp(IncrAofCheck file, String name, boolean last)
      throws IOException {
    if (file.goodBytes() == 0) {
      throw new CheckFailed(
          "AOF %s has nothing before timestamp %d, aborting...", name, untilUnixSeconds);
    }
    if (!last) {
      out.printf(
          Locale.ROOT,
          "Failed to truncate AOF %s to timestamp %d to offset %d because it is not the last"
              + " file.%n",
          name,
          untilUnixSeconds,
          file.goodBytes());
      throw new CheckFailed(
          "If you insist, please delete all files after this file according to the manifest "
              + "file and delete the corresponding records in manifest file manually. Then"
              + " re-run check-aof.");
    }
    file.cut();
    out.printf(
        Locale.ROOT, "Successfully truncated AOF %s to timestamp %d%n", name, untilUnixSeconds);
  }
}
