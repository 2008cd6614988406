package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * What {@code vedette package} makes, unpacked where another user may only read, without a word of
 * the checkout, the JDK or Maven in the environment.
 */
class PackageIT {

  /** Not below the checkout, whose folders may be closed to others. */
  private static Path folder;

  private static Path installed;
  private static Path userHome;

  @BeforeAll
  static void install() throws IOException {
    folder = Files.createTempDirectory("vedette-package");
    Path made = folder.resolve("made");
    bash(
        "VEDETTE_BUILD=never VEDETTE_AOT=never '%s/deploy/vedette' package '%s'",
        Launcher.checkout(), made);
    bash(
        "cd '%s' && chmod 755 . && mkdir 'of all' user && tar -xzf made/vedette-*.tar.gz -C 'of"
            + " all' && chmod -R a-w 'of all' && if [ $(id -u) = 0 ]; then chown nobody user; fi",
        folder);
    try (var unpacked = Files.list(folder.resolve("of all"))) {
      installed = unpacked.findFirst().orElseThrow();
    }
    userHome = folder.resolve("user");
  }

  @AfterAll
  static void remove() {
    bash("chmod -R u+w '%s' && rm -r '%s'", folder, folder);
  }

  @Test
  void aServerStarts() throws Exception {
    int port = FreePorts.search().block(1);
    Process server =
        new ProcessBuilder(asOther("server", "--port", Integer.toString(port)))
            .directory(userHome.toFile())
            .redirectErrorStream(true)
            .redirectOutput(userHome.resolve("server.log").toFile())
            .start();
    try {
      Address address = Address.local(port);
      assertThat(Await.until(WAIT_TIMEOUT, () -> Await.answersPing(address) || !server.isAlive()))
          .isTrue();
      assertThat(run("ping", Integer.toString(port)).ofSuccess()).isEqualTo("PONG");
      assertThat(server.isAlive()).as(Files.readString(userHome.resolve("server.log"))).isTrue();
      try (RespClient client = RespClient.connect(address, TIMEOUT_MS)) {
        assertThat(client.call("SET", "packed", "yes").is("OK")).isTrue();
        assertThat(client.call("EVAL", "return redis.call('GET', KEYS[1])", "1", "packed").text())
            .isEqualTo("yes");
        assertThat(client.call("INFO", "server").text())
            .as("native code is there, and need not be unpacked")
            .containsPattern("multiplexing_api:(io_uring|epoll)");
      }
      server.destroy();
      assertThat(Await.until(WAIT_TIMEOUT, () -> !server.isAlive()))
          .as("leaves on SIGTERM")
          .isTrue();
    } finally {
      server.destroyForcibly();
    }
  }

  @Test
  void aClusterStartsWithItsFilesInTheUsersFolder() throws IOException {
    int port = FreePorts.search().block(1);
    try {
      String up = "up --nodes 1 --shards 1 --replicas 0 --sentinels 1 --port " + port;
      assertThat(run(up.split(" ")).ofSuccess()).contains("one shard with a master");
      assertThat(userHome.resolve(".local/state/vedette/default/config")).isDirectory();
      try (RespClient client = RespClient.connect(Address.local(port), TIMEOUT_MS)) {
        assertThat(client.call("SET", "packed", "yes").is("OK")).isTrue();
      }
      assertThat(run("status").ofSuccess()).contains("ready");
    } finally {
      assertThat(run("down").ofSuccess()).contains("stopped 3");
    }
  }

  @Test
  void whatNeedsTheSourcesSaysSo() {
    for (String command : List.of("test", "package")) {
      RealTools.Output refused = run(command);
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.text()).contains("needs a checkout");
    }
    assertThat(run("record").text()).contains("needs write access");
  }

  /** Its runtime has no more modules than were asked for when it was made. */
  @Test
  void theRuntimeHasWhatOurCodeAsksFor() {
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

  /** They name the program where the Debian package puts it. */
  @Test
  void systemdUnderstandsTheServices() {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-analyze")), "no systemd here");
    String verdict =
        bash(
            "cp -r '%s/share/systemd' '%s/units' && cd '%s/units' && chmod -R u+w ."
                + " && sed -i 's#/usr/bin/vedette#\"%s/bin/vedette\"#' *.service"
                + " && systemd-analyze verify --man=no ./*.service",
            installed, folder, folder, installed);
    assertThat(verdict).isEmpty();
  }

  /** A service may have other arguments and another watchdog than those of the package. */
  @Test
  void aProxyThatTakesOverIsLikeTheFormer() {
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

  /** Every jar's terms are known, and there. */
  @Test
  void licencesComeAlong() {
    assertThat(installed.resolve("legal/copyright")).content().contains("lib/netty-*.jar");
    assertThat(installed.resolve("legal/slf4j-api/META-INF/LICENSE.txt")).isNotEmptyFile();
    assertThat(installed.resolve("runtime/legal/java.base/LICENSE")).isNotEmptyFile();
  }

  /** As on a machine whose C library is another one. */
  @Test
  void aRuntimeThatCannotRunIsExplained() {
    String launcher = launcherWithJava("musl", "#!/nowhere/ld.so\\n");
    String said = bash("! bash '%s' status 2>&1", launcher);
    assertThat(said).contains("glibc");
  }

  /** The packaged launcher with another program in the place of the Java runtime. */
  private static String launcherWithJava(String name, String program) {
    Path java = folder.resolve(name);
    bash(
        "mkdir -p '%s/bin' && cd '%s' && printf '%s' >bin/java && chmod +x bin/java"
            + " && sed -e 's#^java_home=.*#java_home=%s#' -e 's#^home=.*cd.*#home=\"%s\"#'"
            + " '%s/bin/vedette' >vedette",
        java, java, program, java, installed, installed);
    return java.resolve("vedette").toString();
  }

  private static RealTools.Output run(String... arguments) {
    return RealTools.run(asOther(arguments));
  }

  /** The packaged launcher as nobody, where the tests may change users. */
  private static List<String> asOther(String... arguments) {
    List<String> command = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    command.addAll(List.of("env", "-i", "PATH=/usr/bin:/bin", "HOME=" + userHome));
    // As in a container whose root is read-only.
    command.add("VEDETTE_JVM_OPTS=-Djava.io.tmpdir=/proc");
    command.add(installed.resolve("bin/vedette").toString());
    command.addAll(List.of(arguments));
    return command;
  }

  private static String bash(String command, Object... values) {
    String filled = String.format(Locale.ROOT, command, values);
    return RealTools.run(List.of("bash", "-c", filled)).ofSuccess();
  }
}
