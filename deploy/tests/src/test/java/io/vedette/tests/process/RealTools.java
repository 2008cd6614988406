package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.drill.power.LoopDisk;
import io.vedette.testkit.TestPackages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** Finds the tools of tests. A test that lacks one is skipped, or fails with CI=true. */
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
    if (!present) {
      skip(reason);
    }
  }

  /** Skips the running test, or fails it with CI=true. Never returns. */
  public static <T> T skip(String reason) {
    return "true".equals(System.getenv("CI")) ? Assertions.fail(reason) : Assumptions.abort(reason);
  }

  /** What a command printed, both streams together, and its exit status. */
  public record Output(int status, String text) {
    /** The text of a command that must succeed. */
    public String ofSuccess() {
      assertThat(status).as(text).isZero();
      return text;
    }
  }

  /** Runs a command to completion, with a generous timeout. */
  public static Output run(List<String> command) {
    ExternalProgram.Output output = ExternalProgram.run(command, WAIT_TIMEOUT);
    return new Output(output.status(), output.text().strip());
  }

  /** Mounts a disk whose power can be cut, which needs root and a loop device. */
  public static LoopDisk requireLoopDisk(Path directory) {
    require("mkfs.xfs", "xfsprogs");
    try {
      return LoopDisk.mount(directory);
    } catch (ClusterException e) {
      return skip(e.getMessage());
    }
  }

  /** Returns the packages of this run. The quick tier builds none. */
  public static TestPackages requirePackages() {
    return TestPackages.find().orElseGet(() -> skip("needs the tarball; add --full"));
  }

  public static Path requireDebianPackage() {
    return TestPackages.find()
        .flatMap(TestPackages::deb)
        .orElseGet(() -> skip("needs the Debian package; add --release, and install dpkg"));
  }

  /** Returns a program that {@code deploy/vedette test} installs in the user's cache directory. */
  public static Path fromCache(String name, String program) {
    Path installed = cacheDirectory(name).resolve("bin").resolve(program);
    return onPath(program)
        .or(() -> Optional.of(installed).filter(Files::isExecutable))
        .orElseGet(() -> skip(name + " is not installed; add --release to install all tools"));
  }

  /** Returns a directory in the user's cache, which all clones share. */
  public static Path cacheDirectory(String name) {
    String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    return Path.of(cache.isEmpty() ? System.getenv("HOME") + "/.cache" : cache, "vedette-" + name);
  }

  /** Also searches the directories of system programs, which a user's PATH can lack. */
  public static Optional<Path> onPath(String command) {
    return Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
        .map(directory -> Path.of(directory, command))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Requires the tools and the permission for mount, network and process namespaces. */
  public static void requireNamespaces() {
    require("unshare", "util-linux");
    require("ip", "iproute2");
    skipUnless(
        run(List.of("unshare", "--mount-proc", "--net", "-pf", "true")).status() == 0,
        "namespaces need root");
  }
}
