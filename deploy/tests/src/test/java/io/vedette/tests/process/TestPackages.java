package io.vedette.tests.process;

import static io.vedette.tests.process.Installation.bash;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.vedette.cluster.Directories;
import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The tarball and the Debian package, built as for a release. The test classes share one build,
 * also if they run in different JVMs.
 *
 * @param deb exists only if {@code dpkg-deb} is installed
 */
record TestPackages(Path tarball, Path deb) {
  private static final Path DIRECTORY = Launcher.checkout().resolve("deploy/target/test-packages");

  /** Builds the packages, unless they have been built from the current files. */
  static synchronized TestPackages build() throws IOException {
    try (FileChannel lock = FileChannel.open(Path.of(DIRECTORY + ".lock"), CREATE, WRITE)) {
      lock.lock();
      Path builtFrom = DIRECTORY.resolve("inputs");
      String inputs = listInputs();
      if (!Files.exists(builtFrom) || !Files.readString(builtFrom).equals(inputs)) {
        Directories.delete(DIRECTORY);
        bash(
            "env -u VEDETTE_AOT VEDETTE_BUILD=never '%s/deploy/vedette' package"
                + " $(type -P dpkg-deb >/dev/null && echo --deb) '%s'",
            Launcher.checkout(), DIRECTORY);
        Files.writeString(builtFrom, inputs);
      }
    }
    return new TestPackages(find("*.tar.gz"), find("*.deb"));
  }

  private static String listInputs() {
    return bash(
        "cd '%s' && find README.md docs deploy/{vedette,package,monitoring,target/{lib,*.jar}}"
            + " -type f -printf '%%p %%s %%T@\\n' | sort",
        Launcher.checkout());
  }

  private static Path find(String pattern) {
    return Path.of(bash("echo '%s'/%s", DIRECTORY, pattern));
  }
}
