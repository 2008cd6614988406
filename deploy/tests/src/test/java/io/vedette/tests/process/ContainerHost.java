package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.cluster.process.ExternalProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/**
 * Runs shell commands on a temporary podman host, which has its own network, mount and PID
 * namespaces. Containers can therefore publish the default ports, and podman changes neither this
 * machine's firewall nor its images. The host stores its files in memory, and stops with this JVM.
 */
public final class ContainerHost implements AutoCloseable {
  /**
   * Options for every container. Under podman's default parent cgroup, all containers together get
   * the CPU share of one process, so a cluster takes minutes to start on a busy machine.
   */
  public static final String RUN_OPTIONS = "--cgroup-parent=/ --cgroups=no-conmon";

  private static final String READY = "ready";

  /** The host's first process. It runs until its standard input is closed. */
  private static final String INIT =
      """
      set -e
      ip link set lo up
      mount -t tmpfs -o mode=755 tmpfs /run
      mount -t tmpfs tmpfs /dev/shm
      mkdir /run/host
      cat >"$CONTAINERS_STORAGE_CONF" <<END
      [storage]
      driver = "overlay"
      graphroot = "/run/storage"
      runroot = "/run/storage-state"
      END
      # Podman's default limits can exceed the hard limits. Its default runtime, crun, refuses
      # machines that mount both versions of cgroups.
      cat >"$CONTAINERS_CONF" <<END
      [containers]
      default_ulimits = ["nofile=$(ulimit -Hn)", "nproc=4096"]
      log_driver = "k8s-file"
      [network]
      network_backend = "netavark"
      network_config_dir = "/run/networks"
      [engine]
      runtime = "runc"
      cgroup_manager = "cgroupfs"
      events_logger = "none"
      image_copy_tmp_dir = "/run"
      END
      echo ready
      read -r || true
      # The kernel would kill the containers too, but would leave their cgroups.
      podman rm --all --force --time 0 >/dev/null 2>&1
      """;

  private static final String CONFIGURATION = "CONTAINERS_CONF=/run/containers.conf";
  private static final String STORAGE = "CONTAINERS_STORAGE_CONF=/run/storage.conf";

  private final Process namespaces;
  private final long initPid;

  private ContainerHost(Process namespaces) {
    this.namespaces = namespaces;
    this.initPid = namespaces.children().findFirst().orElseThrow().pid();
  }

  /** Starts a host. Throws an {@code IOException} if the machine does not permit that. */
  public static ContainerHost start() throws IOException {
    Process namespaces =
        new ProcessBuilder(
                "env",
                CONFIGURATION,
                STORAGE,
                "unshare",
                "--net",
                "--mount-proc",
                "--pid",
                "--kill-child",
                "bash",
                "-c",
                INIT)
            .redirectErrorStream(true)
            .start();
    BufferedReader output = namespaces.inputReader();
    String line = output.readLine();
    if (!READY.equals(line)) {
      namespaces.getOutputStream().close();
      throw new IOException(line + output.lines().collect(Collectors.joining(" ", " ", "")));
    }
    return new ContainerHost(namespaces);
  }

  /** Runs a command that may fail. */
  public RealTools.Output attempt(String format, Object... values) {
    String script = "cd /run/host || exit\n" + String.format(Locale.ROOT, format, values);
    // Without its own variables, podman cannot be directed to another machine's service.
    List<String> command =
        List.of(
            "nsenter",
            "--target=" + initPid,
            "--net",
            "--mount",
            "--pid",
            "env",
            "-i",
            "PATH=/usr/sbin:/usr/bin:/sbin:/bin:" + System.getenv("PATH"),
            "HOME=/run/host",
            CONFIGURATION,
            STORAGE,
            "bash",
            "-c",
            script);
    ExternalProgram.Output output = ExternalProgram.run(command, WAIT_TIMEOUT.multipliedBy(3));
    return new RealTools.Output(output.status(), output.text().strip());
  }

  /** Runs a command that must succeed, and returns its output. */
  public String run(String format, Object... values) {
    RealTools.Output output = attempt(format, values);
    assertThat(output.status())
        .as("%s%n%s", String.format(Locale.ROOT, format, values), output.text())
        .isZero();
    return output.text();
  }

  /** Starts a container in the background. The format holds the arguments of {@code podman run}. */
  public void startContainer(String format, Object... values) {
    run("podman run --detach " + RUN_OPTIONS + " " + format, values);
  }

  /** Repeats a command until it prints this text. */
  public void awaitOutput(String expected, String format, Object... values) {
    poll().untilAsserted(() -> assertThat(attempt(format, values).text()).isEqualTo(expected));
  }

  /** Returns a field of {@code podman inspect}, such as {@code State.ExitCode}. */
  public String inspect(String container, String field) {
    return run("podman container inspect --format '{{.%s}}' %s", field, container);
  }

  /** Returns the last lines of every container's log. */
  public String logs() {
    return attempt(
            "for name in $(podman ps --all --format '{{.Names}}'); do echo \"--- $name\";"
                + " podman logs --tail 40 $name;"
                + " podman exec $name journalctl --lines 80 --unit 'vedette-*' 2>/dev/null; done")
        .text();
  }

  /** Removes all containers, volumes and files. The images remain. */
  public void reset() {
    run("podman rm --all --force --time 0 && podman volume prune --force && rm -rf /run/host/*");
  }

  /** Polls less often than usual, because each attempt starts several processes. */
  public static ConditionFactory poll() {
    return await()
        .atMost(WAIT_TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(300));
  }

  /** Quotes one word for the shell. */
  public static String quote(Object word) {
    return "'" + word.toString().replace("'", "'\\''") + "'";
  }

  @Override
  public void close() throws IOException {
    namespaces.getOutputStream().close();
    namespaces
        .onExit()
        .completeOnTimeout(namespaces, WAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .join()
        .destroyForcibly();
  }
}
