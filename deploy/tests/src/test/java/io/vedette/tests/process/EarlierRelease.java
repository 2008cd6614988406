package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/**
 * Provides the launcher and jars of 0.5, the oldest release from which a rolling upgrade must work.
 * It is built once under {@code deploy/target} from this clone's history, unless {@code
 * -Dearlier.release} names a checkout that is already built.
 */
final class EarlierRelease {
  private static final String COMMIT = "2fbe2fe2ca1ff56b57bc424a42684faa15463f87";
  private static final Duration GIT = Duration.ofSeconds(60);
  private static final Duration BUILD = Duration.ofMinutes(10);

  private EarlierRelease() {}

  static Launcher launcher() {
    String built = System.getProperty("earlier.release");
    return Launcher.of(built == null ? build() : Path.of(built).toAbsolutePath());
  }

  private static Path build() {
    Path checkout = Launcher.checkout();
    Path home = checkout.resolve("deploy/target/released").resolve(COMMIT.substring(0, 7));
    if (!Files.exists(home.resolve("deploy/target/.built"))) {
      String git = "git -C '" + checkout + "' ";
      Assumptions.assumeTrue(
          ExternalProgram.run(shell(git + "cat-file -e " + COMMIT + "^{commit}"), GIT).status()
              == 0,
          "this clone lacks commit "
              + COMMIT
              + ", from which the earlier release is built: git fetch --unshallow");
      try {
        Files.createDirectories(home);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      succeed(git + "archive " + COMMIT + " | tar -x -C '" + home + "'", GIT);
      succeed("env -u VEDETTE_BUILD VEDETTE_AOT=never '" + home + "/deploy/vedette' --help", BUILD);
    }
    return home;
  }

  private static void succeed(String command, Duration bound) {
    ExternalProgram.Output output = ExternalProgram.run(shell(command), bound);
    assertThat(output.status()).as(output.text()).isZero();
  }

  private static List<String> shell(String command) {
    return List.of("bash", "-o", "pipefail", "-c", command);
  }
}
