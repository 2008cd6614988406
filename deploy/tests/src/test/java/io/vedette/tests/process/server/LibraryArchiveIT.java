package io.vedette.tests.process.server;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the archive of library classes that the launcher builds in a checkout. */
class LibraryArchiveIT {
  /** Copies the launcher and the archive into $1, links the libraries, and runs the command $2. */
  private static final String COPY_CHECKOUT =
      """
      set -e
      mkdir -p "$1/deploy/target" && cd "$1/deploy"
      cp -R "$0"/{vedette,toolchain.sh,package} .
      mkdir target/lib && ln -s "$0"/target/lib/* target/lib
      cp "$0"/target/{*.jar,libraries.jsa} target
      cd target && chmod u+w libraries.jsa && eval "$2"
      """;

  @TempDir private Path directory;

  @BeforeEach
  void requireTheLaunchersBuild() {
    assumeThat(System.getProperty("test.jars.current")).as("the launcher has built").isNotNull();
    assumeThat(System.getenv("VEDETTE_AOT")).isNotEqualTo("never");
  }

  @Test
  void aServerFindsMostLibraryClassesInTheArchive() throws IOException {
    Path log = directory.resolve("classes.log");
    Launcher launcher = Launcher.of(Checkout.root()).withJvmOptions("-Xlog:class+load:" + log);
    try (TestServer server = TestServer.startIn(launcher, directory)) {
      server.terminate();
    }
    assertMostlyArchived(Files.readString(log));
  }

  /** A tool has another collector and class path than a server. */
  @Test
  void aToolFindsMostLibraryClassesInTheArchive() {
    assertMostlyArchived(runStatus(copyCheckout("true"), "-Xlog:class+load"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ": >libraries.jsa",
        "yes | head -c 8000000 | dd of=libraries.jsa bs=1000000 seek=4 conv=notrunc",
        "cp lib/slf4j-api-*.jar lib/a-new-library.jar"
      })
  void aDamagedOrOutdatedArchiveIsIgnoredSilently(String damage) {
    Path scripts = copyCheckout(damage);

    assertThat(runStatus(scripts, "")).startsWith("vedette: no cluster is running");
    assertThat(runStatus(scripts, "-Xlog:class+load"))
        .contains("io.vedette.deploy.DeployMain")
        .doesNotContainPattern("picocli.CommandLine source: shared");
  }

  private Path copyCheckout(String change) {
    Path copy = directory.resolve("a checkout");
    String scripts = Checkout.resolve("deploy").toString();
    RealTools.run(List.of("bash", "-c", COPY_CHECKOUT, scripts, copy.toString(), change))
        .ofSuccess();
    return copy.resolve("deploy");
  }

  private String runStatus(Path scripts, String jvmOptions) {
    List<String> command =
        List.of(
            "env",
            "VEDETTE_BUILD=never",
            "VEDETTE_JVM_OPTS=" + jvmOptions,
            scripts.resolve("vedette").toString(),
            "status",
            "--dir",
            directory.toString());
    return ExternalProgram.run(command, WAIT_TIMEOUT).text();
  }

  private static void assertMostlyArchived(String log) {
    long archived = log.lines().filter(line -> line.contains("source: shared")).count();
    List<String> parsed =
        log.lines()
            .filter(line -> line.matches(".* source: (jrt|file):.*"))
            .filter(line -> !line.contains(" io.vedette."))
            .toList();
    assertThat(archived)
        .as("see deploy/library-classes.txt and deploy/target/libraries.log; parsed: %s", parsed)
        .isGreaterThan(9L * parsed.size());
  }
}
