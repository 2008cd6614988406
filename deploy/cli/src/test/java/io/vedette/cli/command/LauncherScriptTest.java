package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launcher's scripts with a PATH that has no Maven, and with a stub of conda. */
class LauncherScriptTest {
  /** No machine has a JDK of this release. */
  private static final String SETUP =
      """
      set -u
      cd "$1" && mkdir -p bin && ln -sf $(type -P head mkdir rm chmod dirname readlink id) bin/
      HOME=$PWD XDG_CACHE_HOME=$PWD/cache PATH=$PWD/bin java_release=999
      unset VEDETTE_INSTALL MAMBA_EXE CONDA_EXE
      . "$0/package/launch.sh"
      . "$0/toolchain.sh"
      """;

  private static final String CONDA =
      """
      #!/bin/bash
      echo "conda $*"
      mkdir -p "$5"/lib/jvm/bin && cd "$5" || exit
      for program in lib/jvm/bin/java{,c}; do : >$program; chmod +x $program; done
      echo 'JAVA_VERSION="999.0.1"' >lib/jvm/release
      exit ${CONDA_STATUS:-0}
      """;

  @TempDir private Path home;

  private String run(String script) {
    return ExternalProgram.run(
            List.of(
                "bash",
                "-c",
                SETUP + script,
                Checkout.resolve("deploy").toString(),
                home.toString()),
            Duration.ofMinutes(1))
        .text();
  }

  private void install(String program, String script) throws IOException {
    Path file = Files.createDirectories(home.resolve("bin")).resolve(program);
    assertThat(Files.writeString(file, script).toFile().setExecutable(true)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"micromamba", "mamba", "conda"})
  void installsTheJdkOnceAndIgnoresAnIncompleteInstallation(String conda) throws IOException {
    install(conda, CONDA);
    String need = "need_java; echo $java_home";
    assertThat(run("VEDETTE_INSTALL=never; " + need)).contains("not found").doesNotContain("conda");
    assertThat(run("export CONDA_STATUS=1; " + need)).contains("not found");
    assertThat(run(need)).contains("-c conda-forge openjdk=999");
    assertThat(run(need)).contains("vedette-jdk-999/lib/jvm").doesNotContain("conda");
  }

  @Test
  void printsTheCommandsOfThisSystem() throws IOException {
    install("dnf", "");
    assertThat(run("need_java")).contains("-C ~/.jdks", "dnf install curl").doesNotContain("apt");
    install("wget", "");
    assertThat(run("need_java")).contains("wget -O-").doesNotContain("curl");
  }

  @Test
  void namesTheRequiredMavenIfThereIsNone() {
    assertThat(run("need_maven")).contains("Maven 3.10 or newer (mvn) was not found");
  }

  @ParameterizedTest
  @CsvSource({
    "darwin24, package, 'package'' needs Linux. On macOS'",
    "darwin24, test ServerIT --full, the full and release tiers need Linux",
    "msys, up, 'up'' needs Linux or macOS. On msys'"
  })
  void refusesACommandThatNeedsAnotherSystemBeforeItBuilds(
      String system, String command, String message) {
    assertThat(run("OSTYPE=" + system + " \"$BASH\" \"$0/vedette\" " + command))
        .contains(message)
        .doesNotContain("building");
  }

  /** macOS has bash 3.2. */
  @ParameterizedTest
  @ValueSource(
      strings = {"vedette", "toolchain.sh", "test.sh", "test-tools.sh", "package/launch.sh"})
  void usesNoCommonFeatureOfBash4(String script) throws IOException {
    assertThat(Files.readString(Checkout.resolve("deploy").resolve(script)))
        .doesNotContain(
            "mapfile", "readarray", "coproc", "wait -n", "globstar", "&>>", "|&", ";&", "[-1]")
        .doesNotContainPattern("(declare|local) -[Agn]|\\$\\{\\w+(,|\\^|@[A-Za-z])|\\[ -v ");
  }
}
