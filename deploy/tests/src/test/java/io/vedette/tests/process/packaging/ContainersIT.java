package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.RUN_OPTIONS;
import static io.vedette.tests.process.ContainerHost.quote;
import static io.vedette.tests.process.packaging.SystemdMachine.FORMER_PACKAGE;
import static io.vedette.tests.process.packaging.SystemdMachine.PACKAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.Directories;
import io.vedette.testkit.Checkout;
import io.vedette.testkit.TestPackages;
import io.vedette.tests.process.ContainerHost;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the image, the Compose file and the Debian package's services with podman. The tests are
 * skipped without root, and on a machine that refuses to run containers.
 */
@Tag("release")
@Isolated("its hosts need both CPUs of a small machine")
class ContainersIT {
  private static final String IMAGE = "localhost/vedette";
  private static final String PASSWORD = "container-password";
  private static final String STATUS =
      "vedette status --wait 100 --config /etc/vedette/sentinel.conf";

  /** Compose names the containers after the working directory, such as {@code host_node-1_1}. */
  private static final String COMPOSE_UP =
      "podman-compose --podman-run-args='" + RUN_OPTIONS + "' up -d";

  private static ContainerHost host;
  private static TestPackages packages;

  /** Why the machine cannot run containers; null if it can. */
  private static String refusal;

  /** Runs before each test, so that each is reported as skipped. Only the first one builds. */
  @BeforeEach
  @Timeout(20 * 60)
  void prepareHost() throws IOException {
    RealTools.skipUnless(System.getProperty("user.name").equals("root"), "containers need root");
    for (String tool : List.of("podman", "runc", "debootstrap", "iptables")) {
      RealTools.skipUnless(RealTools.onPath(tool).isPresent(), tool + " is not installed");
    }
    RealTools.require("ip", "iproute2");
    RealTools.require("redis-cli", "redis-tools");
    RealTools.require("/usr/lib/podman/netavark", "netavark");
    RealTools.require("/usr/lib/podman/aardvark-dns", "aardvark-dns");
    if (host == null && refusal == null) {
      refusal = startHost();
    }
    RealTools.skipUnless(refusal == null, "this machine refuses to run containers: " + refusal);
    if (packages == null) {
      packages = buildImages();
    }
  }

  /** Returns the reason if a container does not run. The trial uses this machine's own programs. */
  private static String startHost() {
    try {
      host = ContainerHost.start();
    } catch (IOException e) {
      return e.getMessage();
    }
    RealTools.Output trial =
        host.attempt(
            "mkdir root && cp -a /{bin,lib,lib64} root/ 2>/dev/null; podman run --rm %s"
                + " --volume /usr:/usr:ro --rootfs $PWD/root /usr/bin/true",
            RUN_OPTIONS);
    return trial.status() == 0 ? null : trial.text();
  }

  private static TestPackages buildImages() throws IOException {
    TestPackages built = RealTools.requirePackages();
    host.run("podman import %s %s", quote(DebianBase.build()), DebianBase.IMAGE);
    host.run(
        "cp %s . && podman build --format docker --layers=false --build-arg BASE=%s -f %s -t %s .",
        quote(built.tarball()), DebianBase.IMAGE, imageFile("Containerfile"), IMAGE);
    return built;
  }

  @AfterEach
  void saveLogsAndRemoveContainers(TestInfo test) throws IOException {
    if (packages != null) {
      Path directory =
          TestDirectory.of("containers-" + test.getTestMethod().orElseThrow().getName());
      Files.writeString(directory.resolve("containers.log"), host.logs());
      host.reset();
    }
  }

  @AfterAll
  static void stopHost() throws IOException {
    if (host != null) {
      host.close();
    }
  }

  @Test
  void theImageRunsAServerOnAReadOnlyRoot() {
    host.startContainer(
        "--name server --read-only --read-only-tmpfs=false"
            + " --volume data:/var/lib/vedette --publish 6379:6379 %s",
        IMAGE);
    host.awaitOutput("OK", "redis-cli set kept yes");
    assertThat(host.run("podman exec server id -u")).isEqualTo("6379");
    host.run("podman healthcheck run server");

    host.run("podman stop --time 100 server");
    assertThat(host.inspect("server", "State.ExitCode")).isEqualTo("0");
    host.run("podman start server");
    host.awaitOutput("yes", "redis-cli get kept");
  }

  @Test
  void theComposeClusterSurvivesTheLossOfItsMaster() {
    RealTools.require("podman-compose", "podman-compose");
    host.run(
        "cp %s . && printf 'CONTROL_SECRET=%s\\nPASSWORD=%s\\n' >.env && %s",
        imageFile("compose.yaml"), "s".repeat(32), PASSWORD, COMPOSE_UP);
    String killed = awaitComposeMaster();
    assertThat(host.run("redis-cli ping")).startsWith("NOAUTH");
    assertThat(host.run("%s set kept yes", composeClient(killed))).isEqualTo("OK");
    host.run("podman healthcheck run host_node-1_1 && podman healthcheck run host_sentinel-1_1");

    host.run("podman kill host_%s_1", killed);
    String survivor = killed.equals("node-1") ? "node-2" : "node-1";
    host.awaitOutput("OK", "%s set after kill", composeClient(survivor));
    assertThat(host.run("%s get kept", composeClient(survivor))).isEqualTo("yes");
    host.run("podman start host_%s_1", killed);
    String stopped = awaitComposeMaster();
    assertThat(stopped).isNotEqualTo(killed);

    BackgroundCounter counter = new BackgroundCounter(host, composeClient(killed));
    host.run("podman stop host_%s_1", stopped);
    counter.stopAndVerify();
    assertThat(host.inspect("host_" + stopped + "_1", "State.ExitCode")).isIn("0", "143");

    // The new containers have new addresses, and the old volumes.
    host.run("podman-compose down && %s", COMPOSE_UP);
    assertThat(host.run("%s get after", composeClient(awaitComposeMaster()))).isEqualTo("kill");
  }

  /** Waits until the cluster is ready, and returns the master's node. */
  private static String awaitComposeMaster() {
    return master(host.run("podman exec host_sentinel-1_1 %s", STATUS));
  }

  private static String composeClient(String node) {
    int port = Map.of("node-1", 6379, "node-2", 6380, "node-3", 6381).get(node);
    return "redis-cli --no-auth-warning -a " + PASSWORD + " -p " + port;
  }

  @Test
  void theDebianPackageManagesItsServicesFromInstallationToPurge() {
    SystemdMachine machine =
        SystemdMachine.start(host, "db", "none", RealTools.requireDebianPackage());
    machine.run("umask 077; apt-get install -y " + FORMER_PACKAGE);
    assertThat(machine.run("getent passwd vedette")).endsWith("nologin");
    assertThat(machine.run("cd /etc/vedette; stat -c '%U %a' control.secret; cat control.secret"))
        .matches("vedette 600\n[0-9a-f]{64}");
    superviseServer(machine);
    superviseProxy(machine);
    upgrade(machine);
    remove(machine);
  }

  private static void superviseServer(SystemdMachine machine) {
    String client = machine.redisCli();
    machine.run("systemctl start vedette-server");
    assertThat(host.run("printf 'set kept yes\\nwaitaof 1 0 0\\n' | %s", client))
        .isEqualTo("OK\n1\n0");
    machine.setWatchdog("server", 15);
    machine.signalAndAwaitRestart("server", "KILL");
    assertThat(host.run("%s get kept", client)).isEqualTo("yes");
    assertThat(machine.run("journalctl -u vedette-server")).contains("Ready to accept connections");
    machine.setWatchdog("server", 60);
    machine.signalAndAwaitRestart("server", "STOP");
    machine.stop("server");
  }

  /** A reload replaces the process, so systemd must supervise one that it has not started. */
  private static void superviseProxy(SystemdMachine machine) {
    machine.setWatchdog("proxy", 15);
    machine.run("systemctl start vedette-sentinel vedette-node vedette-proxy; " + STATUS);
    BackgroundCounter counter = new BackgroundCounter(host, machine.redisCli());
    String pid = machine.mainPid("proxy");
    machine.run("systemctl reload vedette-proxy");
    machine.awaitRestart("proxy", pid);
    machine.awaitHeartbeat("proxy");
    counter.stopAndVerify();
    machine.signalAndAwaitRestart("proxy", "KILL");
  }

  private static void upgrade(SystemdMachine machine) {
    String pid = machine.mainPid("node");
    machine.run("echo '# changed' >>/etc/vedette/server.conf");
    machine.run(
        "cd /usr/sbin; printf '#!/bin/sh\\nexit 101\\n' >policy-rc.d; chmod +x policy-rc.d");
    machine.run("dpkg -i " + PACKAGE + "; rm /usr/sbin/policy-rc.d");
    assertThat(machine.mainPid("node")).as("policy-rc.d forbids the restart").isEqualTo(pid);
    assertThat(host.run("%s set kept yes", machine.redisCli())).isEqualTo("OK");

    machine.run("dpkg -i " + PACKAGE);
    machine.awaitRestart("node", pid);
    host.awaitOutput("yes", "%s get kept", machine.redisCli());
    assertThat(machine.property("server", "ActiveState")).isEqualTo("inactive");
  }

  private static void remove(SystemdMachine machine) {
    machine.run("systemctl enable vedette-node; dpkg --remove vedette");
    assertThat(machine.run("systemctl list-units --no-legend --state active 'vedette-*'"))
        .isEmpty();
    machine.run("test ! -e /usr/lib/vedette; grep '^# changed' /etc/vedette/server.conf");
    machine.run("dpkg -i " + PACKAGE + "; systemctl is-enabled vedette-node");
    machine.run("dpkg --purge vedette; test ! -e /etc/vedette");
    machine.run("test -d /var/lib/vedette/server/appendonlydir");
  }

  @Test
  void threeDebianHostsFailOverAndUpgradeWithoutAClientError() {
    host.run("podman network create hosts");
    List<SystemdMachine> machines =
        inParallel(
            List.of("db1", "db2", "db3"),
            name -> SystemdMachine.start(host, name, "hosts", RealTools.requireDebianPackage()));
    inParallel(machines, machine -> machine.run("apt-get install -y " + FORMER_PACKAGE));
    // Thirteen warm-ups on shared CPUs take minutes. The other tests of this class cover them.
    machines.forEach(SystemdMachine::disableWarmUp);
    SystemdMachine first = machines.getFirst();
    first.run("vedette init --hosts db1,db2,db3 --dir /srv/prod");
    host.run("podman cp db1:/srv/prod .");
    inParallel(machines, ContainersIT::configureAndStart);
    String client = first.redisCli() + " --no-auth-warning -a $(cat prod/password)";
    String master = master(first.run(STATUS));
    assertThat(host.run("%s set kept yes", client)).isEqualTo("OK");

    machines.get(ordinal(master) - 1).signalAndAwaitRestart("node", "KILL");
    assertThat(master(first.run(STATUS))).isNotEqualTo(master);

    BackgroundCounter counter = new BackgroundCounter(host, client);
    for (SystemdMachine machine : machines) {
      List<String> roles = List.of("sentinel", "node", "proxy");
      List<String> pids = roles.stream().map(machine::mainPid).toList();
      machine.run("dpkg -i " + PACKAGE + "; " + STATUS);
      assertThat(roles).map(machine::mainPid).doesNotContain("0").doesNotContainAnyElementsOf(pids);
    }
    counter.stopAndVerify();
    assertThat(host.run("%s get kept", client)).isEqualTo("yes");

    // In a container, systemd may kill a reloaded proxy at once, because it did not start it.
    first.run("systemctl restart vedette-proxy");
    first.stop("proxy");
    machines.forEach(machine -> machine.stop("node", "sentinel"));
  }

  private static String configureAndStart(SystemdMachine machine) {
    host.run("podman cp prod/%1$s/. %1$s:/etc/vedette", machine.name());
    return machine.run(
        "chown -R vedette: /etc/vedette;"
            + " systemctl enable --now vedette-sentinel vedette-node vedette-proxy");
  }

  @Test
  void aFullNodeStaysWithinTheChartsMemoryLimit() throws IOException {
    ChartPods pods = new ChartPods("nodes.config.maxmemory-policy=allkeys-lru");
    assumeMemoryLimits();
    Path volumes = TestDirectory.of("containers-volumes");
    pods.start(host, IMAGE, PASSWORD, volumes);
    try {
      host.run("podman exec %s %s", ChartPods.SENTINEL, STATUS);
      new FullNodeLoad(host, ChartPods.address(ChartPods.NODE), PASSWORD).run();
      System.out.println(host.run("podman exec %s grep VmHWM /proc/1/status", ChartPods.NODE));
    } finally {
      String exitStatus = host.inspect(ChartPods.NODE, "State.ExitCode");
      host.attempt("podman kill --all");
      Directories.delete(volumes);
      // This replaces a client's error, which would hide the cause.
      assertThat(exitStatus).as("the node's exit status; 137 is an OOM kill").isEqualTo("0");
    }
  }

  private static void assumeMemoryLimits() {
    String limit =
        host.attempt(
                "podman run --rm %s --network none --memory 64m %s bash -c 'cd /sys/fs/cgroup;"
                    + " cat memory.max memory/memory.limit_in_bytes'",
                RUN_OPTIONS, DebianBase.IMAGE)
            .text();
    RealTools.skipUnless(
        limit.contains(Long.toString(64 << 20)), "containers cannot have a memory limit: " + limit);
  }

  /** Returns the name of the master's node in the output of {@code vedette status}. */
  private static String master(String status) {
    Matcher master = Pattern.compile("(\\S+) +master ").matcher(status);
    assertThat(master.find()).as(status).isTrue();
    return master.group(1);
  }

  private static int ordinal(String node) {
    return Integer.parseInt(node.replaceAll("\\D", ""));
  }

  private static String imageFile(String name) {
    return quote(Checkout.resolve("deploy/package/image").resolve(name));
  }

  private static <T, R> List<R> inParallel(List<T> inputs, Function<T, R> action) {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<CompletableFuture<R>> results =
          inputs.stream()
              .map(input -> CompletableFuture.supplyAsync(() -> action.apply(input), threads))
              .toList();
      return results.stream().map(CompletableFuture::join).toList();
    }
  }
}
