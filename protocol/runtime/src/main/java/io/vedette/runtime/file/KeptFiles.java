package io.vedette.runtime.file;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps files that a process has not loaded, under a name that no process loads or replaces. */
public final class KeptFiles {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private KeptFiles() {}

  /** Returns a name of the form {@code NAME.kept-1}. */
  public static Path name(Path original, int number) {
    return original.resolveSibling(original.getFileName() + ".kept-" + number);
  }

  /** Returns a file's kept versions, up to the first unused number. Blocks. */
  public static Stream<Path> existing(Path original) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> name(original, number))
        .takeWhile(name -> Files.exists(name, LinkOption.NOFOLLOW_LINKS));
  }

  /** Returns the first unused name. Blocks. */
  public static Path nextName(Path original) {
    return name(original, (int) existing(original).count() + 1);
  }

  /** Returns the kept version that has the file's content, if there is one. Blocks. */
  public static Optional<Path> findCopy(Path file) throws IOException {
    for (Path earlier : existing(file).filter(Files::isReadable).toList()) {
      if (Files.isRegularFile(earlier) && Files.mismatch(earlier, file) < 0) {
        return Optional.of(earlier);
      }
    }
    return Optional.empty();
  }

  /** Copies a file durably. A failure leaves no partial copy. Blocks. */
  public static void copy(Path file, Path kept) throws IOException {
    Path temporary = kept.resolveSibling(kept.getFileName() + ".tmp");
    try (FileChannel copy = FileChannel.open(Files.copy(file, temporary, REPLACE_EXISTING))) {
      copy.force(true);
      DurableFile.install(temporary, kept);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * Keeps a state file that has taken the place of this process's own. It also stays in its place,
   * so that a restart finds a file until the caller has replaced it. Blocks.
   */
  public static void keepForeign(Path file) throws IOException {
    if (Files.exists(file) && !Files.isReadable(file)) {
      throw new IOException(file + " was replaced by a file that is not readable; move it away");
    }
    if (Files.exists(file) && findCopy(file).isEmpty()) {
      Path kept = nextName(file);
      copy(file, kept);
      LOG.warn(
          "{} is not the file that this process wrote. It is kept as {}; stop the process before"
              + " you replace its files.",
          file,
          kept);
    }
  }
}
