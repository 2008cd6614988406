package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.Installation.bash;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.TestPackages;
import io.vedette.tests.process.Installation;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the packages, with their startup caches, from other directories as an unprivileged user. */
class PackageIT {
  private static final String CACHE_FILE = "/caches/\\w+\\.(jsa|aot)";

  /** The smallest cluster that can fail over. It starts in half the time of the default one. */
  private static final String SMALL_CLUSTER = "--nodes 2 --replicas 1 --sentinels 1";

  /**
   * The working directory. It is outside the checkout, which other users may not be able to read.
   */
  private static Path directory;

  private static TestPackages packages;
  private static Path installed;
  private static Installation unpacked;

  @BeforeAll
  static void unpack() throws IOException {
    packages = RealTools.requirePackages();
    directory = Files.createTempDirectory("vedette-package");
    bash(
        "cd '%s' && chmod 755 . && mkdir 'read only' && tar -xzf '%s' -C 'read only'"
            + " && chmod -R a-w 'read only'",
        directory, packages.tarball());
    installed = Path.of(bash("echo '%s/read only'/*", directory));
    unpacked = Installation.of(installed.resolve("bin/vedette"), directory.resolve("tarball"));
  }

  @AfterAll
  static void remove() {
    if (directory != null) {
      bash("chmod -R u+w '%s' && rm -r '%s'", directory, directory);
    }
  }

  @Test
  void theTarballRunsAServerAndACluster() throws Exception {
    assertThat(runServer(unpacked)).containsPattern(CACHE_FILE);
    runCluster(unpacked, "");
  }

  @Test
  @Tag("release")
  void theDebianPackageRunsAServerAndACluster() throws Exception {
    bash(
        "cd '%s' && mkdir deb && dpkg-deb --extract '%s' deb/root",
        directory, RealTools.requireDebianPackage());
    Installation deb =
        Installation.of(directory.resolve("deb/root/usr/bin/vedette"), directory.resolve("deb"));
    assertThat(runServer(deb)).containsPattern(CACHE_FILE);
    runCluster(deb, SMALL_CLUSTER);
  }

  @Test
  @Tag("release")
  void theImageRunsAServerAndACluster() throws Exception {
    Installation image = Installation.ofImage(packages.tarball(), directory.resolve("container"));
    assertThat(runServer(image)).containsPattern(CACHE_FILE);
    runCluster(image, SMALL_CLUSTER);
  }

  /** Each command writes the changed file {@code $2} from the original {@code $1}. */
  @ParameterizedTest
  @CsvSource({
    "truncated, caches/*, head -c 5000000 \"$1\" >\"$2\"",
    "corrupt, caches/*, cp \"$1\" \"$2\"; yes | head -c 8M | dd of=\"$2\" bs=1M seek=4 conv=notrunc",
    "touched, lib/*.jar, cp \"$1\" \"$2\""
  })
  void aMismatchedAotCacheIsIgnored(String name, String files, String change) throws Exception {
    Path copy = directory.resolve(name);
    bash(
        "change() { %s; }; cp -al '%s' '%s' && cd '%3$s' && chmod u+w . caches lib"
            + " && for file in %s; do rm -f $file && change '%2$s'/$file $file || exit; done",
        change, installed, copy, files);
    Installation damaged = Installation.of(copy.resolve("bin/vedette"), copy.resolve("run"));
    assertThat(runServer(damaged)).doesNotContainPattern(CACHE_FILE);
    assertThat(damaged.run("status").text()).startsWith("vedette: no cluster is running");
  }

  /** The JVM would run that code even on a CPU that lacks the build machine's instructions. */
  @Test
  void machineCodeInACacheIsNotUsed() {
    Installation logging = unpacked.withJvmOptions("-Xlog:aot+codecache+init");
    assertThat(logging.run("sentinel", "--version").ofSuccess()).doesNotContain("AOT code entries");
  }

  /** Starts, uses and stops a server. Returns its memory map, which lists the cache in use. */
  private static String runServer(Installation installation) throws Exception {
    Address address = Address.local(Servers.ports(1));
    String port = Integer.toString(address.port());
    Path log = directory.resolve("server-" + port + ".log");
    Process server = installation.start(log, "server", "--port", port, "--bind", address.host());
    try {
      Await.until(WAIT_TIMEOUT, () -> Await.answersPing(address) || !server.isAlive());
      assertThat(installation.run("ping", port).text()).as(Launcher.tailOf(log)).isEqualTo("PONG");
      try (RespClient client = Servers.connect(address)) {
        client.require("SET", "packed", "yes");
        assertThat(client.call("EVAL", "return redis.call('GET', KEYS[1])", "1", "packed").text())
            .isEqualTo("yes");
        assertThat(client.call("INFO", "server").text())
            .as("the native transport is available")
            .containsPattern("multiplexing_api:(io_uring|epoll)");
        // The server accepts clients before its actor system has started. A save waits for that.
        client.require("SAVE");
      } catch (IOException e) {
        throw new AssertionError(Launcher.tailOf(log), e);
      }
      String memoryMap = memoryMap(server.pid());
      server.destroy();
      assertThat(Await.until(WAIT_TIMEOUT, () -> !server.isAlive())).as("exits").isTrue();
      assertThat(server.exitValue()).as(Launcher.tailOf(log)).isZero();
      return memoryMap;
    } finally {
      server.destroyForcibly();
    }
  }

  /** Runs the README's first commands. */
  private static void runCluster(Installation installation, String size) throws IOException {
    try {
      String up = "up --port " + Servers.ports(1) + " " + size;
      assertThat(installation.run(up.split(" ")).ofSuccess()).contains("one shard with a master");
      ClusterStateFile cluster =
          ClusterStateFile.load(installation.userHome().resolve(".local/state/vedette/default"))
              .orElseThrow();
      for (ClusterStateFile.Running process : cluster.processes()) {
        assertThat(memoryMap(process.id().pid()))
            .as(process.member().name())
            .containsPattern(CACHE_FILE);
        assertNoTestOption(process.id().pid());
      }
      assertThat(Servers.call(cluster.proxy(), "SET", "foo", "bar").is("OK")).isTrue();
      installation.run("drill", "kill-master", "--seconds", "6").ofSuccess();
      assertThat(installation.run("status", "--wait", "120").ofSuccess()).contains("ready");
      assertThat(installation.run("down").ofSuccess())
          .contains("stopped " + cluster.processes().size());
    } finally {
      installation.run("down", "--force");
    }
  }

  /**
   * {@code up} sets these variables itself, except for the port range, which separates parallel
   * tests.
   */
  private static void assertNoTestOption(long pid) throws IOException {
    assertThat(Files.readString(Path.of("/proc", Long.toString(pid), "environ")).split("\0"))
        .filteredOn(variable -> variable.matches("(VEDETTE_\\w+|\\w*JAVA\\w*_OPTIONS)=.*"))
        .allMatch(variable ->
            variable.matches(
                "VEDETTE_(BUILD=never|CGROUP=shared|JVM_OPTS= *|(LOG_FILE|PORTS)=.*)"));
  }

  private static String memoryMap(long pid) throws IOException {
    return Files.readString(Path.of("/proc", Long.toString(pid), "maps"));
  }

  @Test
  void commandsThatNeedASourceCheckoutFailWithAnExplanation() {
    for (String command : List.of("test", "package")) {
      RealTools.Output refused = unpacked.run(command);
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.text()).contains("needs a checkout");
    }
    assertThat(unpacked.run("record").text()).contains("needs write access");
  }

  /** The packaged runtime contains only the modules that the build lists. */
  @Test
  void theRuntimeHasAllRequiredModules() {
    String java = System.getProperty("java.home");
    String asked =
        bash(
            "'%s/bin/jdeps' --multi-release 25 --ignore-missing-deps --print-module-deps"
                + " '%s'/lib/vedette-*.jar",
            java, installed);
    String there = bash("'%s/runtime/bin/java' --list-modules", installed);
    assertThat(there.lines().map(line -> line.replaceFirst("@.*", "")))
        .contains(asked.strip().split(","));
  }

  /** The unit files use the Debian package's path to the program. */
  @Test
  @Tag("release")
  void systemdUnderstandsTheServices() {
    RealTools.require("systemd-analyze", "systemd");
    String verdict =
        bash(
            "cp -r '%s/share/systemd' '%s/units' && cd '%s/units' && chmod -R u+w ."
                + " && sed -i 's#/usr/bin/vedette#\"%s/bin/vedette\"#' *.service"
                + " && systemd-analyze verify --man=no ./*.service",
            installed, directory, directory, installed);
    assertThat(verdict).isEmpty();
  }

  /**
   * The new proxy gets the running proxy's arguments and watchdog timeout, which may differ from
   * those in the package's service files.
   */
  @Test
  void aTakeoverKeepsTheArgumentsAndWatchdogOfTheOldProxy() {
    String launcher = launcherWithJava("echo", "#!/bin/sh\\necho \"$WATCHDOG_USEC $*\"\\n");
    String takeOver =
        "WATCHDOG_USEC=4000000 bash -c 'env -u WATCHDOG_USEC bash \"%s\" take-over $$; :'"
            + " io.vedette.node.NodeMain proxy --config '/a b.conf' %s";
    for (String more : List.of("", "--take-over yes")) {
      assertThat(bash(takeOver, launcher, more).strip())
          .startsWith("4000000 ")
          .endsWith("io.vedette.node.NodeMain proxy --config /a b.conf --take-over yes");
    }
  }

  /** The package includes the license of every jar. */
  @Test
  void thePackageIncludesLicences() {
    assertThat(installed.resolve("legal/copyright")).content().contains("lib/netty-*.jar");
    assertThat(installed.resolve("legal/slf4j-api/META-INF/LICENSE.txt")).isNotEmptyFile();
    assertThat(installed.resolve("runtime/legal/java.base/LICENSE")).isNotEmptyFile();
  }

  /** Simulates a machine with an incompatible C library. */
  @Test
  void aRuntimeThatCannotRunIsExplained() {
    String launcher = launcherWithJava("musl", "#!/nowhere/ld.so\\n");
    String said = bash("! bash '%s' status 2>&1", launcher);
    assertThat(said).contains("glibc");
  }

  /** The packaged launcher with another program in the place of the Java runtime. */
  private static String launcherWithJava(String name, String program) {
    Path java = directory.resolve(name);
    bash(
        "mkdir -p '%s/bin' && cd '%s' && printf '%s' >bin/java && chmod +x bin/java"
            + " && sed -e 's#^java_home=.*#java_home=%s#' -e 's#^home=.*cd.*#home=\"%s\"#'"
            + " '%s/bin/vedette' >vedette",
        java, java, program, java, installed, installed);
    return java.resolve("vedette").toString();
  }
}
