package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** The machine's Redis tools; a test that needs a missing one is skipped, or fails with CI=true. */
public final class RealTools {
  /** Debian's Python, whose {@code python3-redis} another Python on the PATH would not have. */
  public static final String PYTHON = "/usr/bin/python3";

  private RealTools() {}

  /** Skips the running test unless the command is installed. */
  public static void require(String command, String debianPackage) {
    boolean present =
        command.startsWith("/")
            ? Files.isExecutable(Path.of(command))
            : List.of(System.getenv("PATH").split(":")).stream()
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, command)));
    skipUnless(present, command + " is not installed (package " + debianPackage + ")");
  }

  /** Skips the running test unless Debian's redis-py can be imported. */
  public static void requirePythonRedis() {
    requireLibrary("python3-redis", PYTHON, "-c", "import redis");
  }

  /** Skips the running test unless this command, which loads a library, succeeds. */
  public static void requireLibrary(String debianPackage, String... command) {
    require(command[0], debianPackage);
    skipUnless(run(List.of(command)).status() == 0, debianPackage + " is not installed");
  }

  /** Skips the running test, or fails it with CI=true, unless this holds. */
  public static void skipUnless(boolean present, String reason) {
    if (!present && "true".equals(System.getenv("CI"))) {
      Assertions.fail(reason);
    }
    Assumptions.assumeTrue(present, reason);
  }

  /** What a command printed, both streams together, and its exit status. */
  record Output(int status, String text) {
    /** The text of a command that must succeed. */
    String ofSuccess() {
      assertThat(status).as(text).isZero();
      return text;
    }
  }

  /** Runs a command to completion, with a generous timeout. */
  static Output run(List<String> command) {
    ExternalProgram.Output output = ExternalProgram.run(command, WAIT_TIMEOUT);
    return new Output(output.status(), output.text().strip());
  }

  /** Returns a program that {@code deploy/vedette test --full} installs with micromamba. */
  public static Path fromCondaForge(String name, String program) {
    Assumptions.assumeTrue(
        find(name, program).isPresent() || onPath("micromamba").isPresent(),
        name + " is not installed, and micromamba is not on the PATH to install it");
    return fromCache(name, program);
  }

  /** Returns a program that {@code deploy/vedette test --full} installs in the user's cache. */
  static Path fromCache(String name, String program) {
    Optional<Path> found = find(name, program);
    skipUnless(found.isPresent(), name + " is not installed; run 'deploy/vedette test --full'");
    return found.orElseThrow();
  }

  private static Optional<Path> find(String name, String program) {
    String cache =
        System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache");
    Path installed = Path.of(cache, "vedette-" + name, "bin", program);
    return onPath(program).or(() -> Optional.of(installed).filter(Files::isExecutable));
  }

  /** Also searches the directories of system programs, which a user's PATH can lack. */
  public static Optional<Path> onPath(String command) {
    return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
        .map(directory -> Path.of(directory, command))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
