package io.vedette.node.subsystem.snapshot;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names temporary snapshot files ({@code temp-<pid>-<n>.rdb}) and removes those left by a crash.
 */
public final class TemporaryFiles {
  private static final Pattern NAME = Pattern.compile("temp-(\\d{1,10})-\\d+\\.rdb");
  private static final AtomicLong NEXT = new AtomicLong();

  private TemporaryFiles() {}

  /** Returns a temporary path, unique within this process, in the target's directory. */
  static Path nextSiblingPath(Path target) {
    long pid = ProcessHandle.current().pid();
    return target.resolveSibling("temp-" + pid + "-" + NEXT.incrementAndGet() + ".rdb");
  }

  /**
   * Deletes the temporary files of dead processes. Call it before this process writes any.
   *
   * @return the number of files deleted
   */
  public static int removeLeftovers(Path directory) throws IOException {
    int removed = 0;
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "temp-*.rdb")) {
      for (Path file : found) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (name.matches() && isGone(Long.parseLong(name.group(1))) && Files.deleteIfExists(file)) {
          removed++;
        }
      }
    }
    return removed;
  }

  /**
   * Whether the process with this PID is dead. This process's own PID counts as dead: its files are
   * from an earlier process with the same PID, as is common in containers.
   */
  private static boolean isGone(long pid) {
    return pid == ProcessHandle.current().pid() || ProcessHandle.of(pid).isEmpty();
  }
}
