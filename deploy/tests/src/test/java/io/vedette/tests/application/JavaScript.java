package io.vedette.tests.application;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Installs the JavaScript applications and their dependencies from {@code package-lock.json}. */
final class JavaScript {
  private static final Duration INSTALL = Duration.ofMinutes(3);
  private static final List<String> FILES =
      List.of(
          "package.json",
          "package-lock.json",
          "program.js",
          "leaderboard.js",
          "mails.js",
          "thumbnails.js",
          "sentinel/ioredis.js",
          "scripted/bullmq.js",
          "scripted/bull.js",
          "scripted/redlock.js",
          "scripted/rate-limiter.js");

  private static Path installed;

  private JavaScript() {}

  /** Returns an installed program. Skips the test if it cannot be installed. */
  static synchronized Path program(String file) {
    if (installed == null) {
      installed = install();
    }
    return installed.resolve(file);
  }

  /** Installs the packages without running their install scripts. */
  private static Path install() {
    RealTools.require("node", "nodejs");
    RealTools.require("npm", "npm");
    // Test JVMs run in parallel, and each one empties its directory first.
    Path directory = TestDirectory.of("applications-javascript-" + ProcessHandle.current().pid());
    try {

      for (String file : FILES) {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.copy(resources().resolve(file), directory.resolve(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    ExternalProgram.Output output =
        ExternalProgram.run(
            List.of(
                "npm",
                "ci",
                "--prefix",
                directory.toString(),
                "--ignore-scripts",
                "--no-audit",
                "--no-fund"),
            INSTALL);
    RealTools.skipUnless(
        output.status() == 0, "npm cannot install the packages: " + output.text().strip());
    return directory;
  }

  /** Returns the directory of the non-Java applications. */
  static Path resources() {
    return Checkout.resolve("deploy/tests/src/test/resources/applications");
  }
}
