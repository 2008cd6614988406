package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps files that a process has not loaded, under a name that no process loads or replaces. */
public final class KeptFiles {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private KeptFiles() {}

  /** Returns the first unused name of the form {@code NAME.kept-1}. Blocks. */
  public static Path nextName(Path original) {
    return names(original)
        .filter(name -> !Files.exists(name, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the endless sequence of names for a file's kept versions. */
  public static Stream<Path> names(Path original) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> original.resolveSibling(original.getFileName() + ".kept-" + number));
  }

  /** Renames a state file that has taken the place of this process's own, if it exists. Blocks. */
  public static void setAside(Path file) throws IOException {
    if (Files.exists(file)) {
      LOG.warn(
          "{} is not the file that this process wrote. It is kept as {}; stop the process before"
              + " you replace its files.",
          file,
          Files.move(file, nextName(file)));
    }
  }
}
