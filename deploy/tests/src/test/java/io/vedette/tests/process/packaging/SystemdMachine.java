package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.poll;
import static io.vedette.tests.process.ContainerHost.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.process.ContainerHost;
import io.vedette.tests.process.RealTools;
import java.nio.file.Path;

/**
 * A container that runs systemd as its first process, so that services behave as on a real host.
 *
 * @param name the name of the container, and its host name
 */
record SystemdMachine(ContainerHost host, String name) {
  /** The Debian package under test. */
  static final String PACKAGE = "/mnt/vedette.deb";

  /** The package that is installed before an upgrade. */
  static final String FORMER_PACKAGE = "/mnt/former.deb";

  /**
   * Starts a machine that has the packages as files, and waits until it has booted.
   *
   * @param network the name of a podman network
   */
  static SystemdMachine start(ContainerHost host, String name, String network, Path deb) {
    // Systemd needs SYS_ADMIN to create the namespaces of the services. The machine runs up to
    // four JVMs, so it gets the CPU share of four processes.
    host.startContainer(
        "--name %1$s --hostname %1$s --network %2$s --systemd always"
            + " --cap-add SYS_ADMIN --cpu-shares 4096"
            + " --volume %3$s:%4$s:ro --volume %5$s:%6$s:ro %7$s /sbin/init",
        name,
        network,
        quote(deb),
        PACKAGE,
        quote(System.getProperty("former.deb", deb.toString())),
        FORMER_PACKAGE,
        DebianBase.IMAGE);
    SystemdMachine machine = new SystemdMachine(host, name);
    // Some of Debian's own services fail in a container.
    poll()
        .untilAsserted(() ->
            assertThat(machine.attempt("systemctl is-system-running --wait").text())
                .isIn("running", "degraded"));
    return machine;
  }

  /** Runs a shell command that must succeed, and returns its output. */
  String run(String command) {
    return host.run("podman exec %s bash -ec %s", name, quote(command));
  }

  /** Runs a shell command that may fail. */
  RealTools.Output attempt(String command) {
    return host.attempt("podman exec %s bash -ec %s", name, quote(command));
  }

  /** Returns a {@code redis-cli} command line for the host that reaches the loopback port 6379. */
  String redisCli() {
    return "nsenter --net --target " + host.inspect(name, "State.Pid") + " redis-cli";
  }

  /** Returns a property of the service of a role, such as {@code node}. */
  String property(String role, String property) {
    return run("systemctl show --value --property " + property + " vedette-" + role);
  }

  String mainPid(String role) {
    return property(role, "MainPID");
  }

  /** Sends a signal to a service's process, and waits until another process has replaced it. */
  void signalAndAwaitRestart(String role, String signal) {
    String pid = mainPid(role);
    assertThat(pid).isNotEqualTo("0");
    run("kill -" + signal + " " + pid);
    awaitRestart(role, pid);
  }

  /** Waits until the service is ready, and runs another process than this one. */
  void awaitRestart(String role, String formerPid) {
    poll()
        .untilAsserted(() ->
            assertThat(property(role, "MainPID,ActiveState").lines())
                .contains("active")
                .doesNotContain(formerPid));
  }

  /** Turns off the warm-up of services that start from now on. */
  void disableWarmUp() {
    run("systemctl set-environment VEDETTE_WARM_UP=never");
  }

  /** Shortens the watchdog timeout of a service from its next start on. */
  void setWatchdog(String role, int seconds) {
    String directory = "/run/systemd/system/vedette-" + role + ".service.d";
    run(
        "mkdir -p "
            + directory
            + "; printf '[Service]\\nWatchdogSec="
            + seconds
            + "\\n' >"
            + directory
            + "/watchdog.conf; systemctl daemon-reload");
  }

  /** Waits until the service's current process sends a watchdog heartbeat. */
  void awaitHeartbeat(String role) {
    String pid = mainPid(role);
    String last = property(role, "WatchdogTimestampMonotonic");
    poll().until(() -> !property(role, "WatchdogTimestampMonotonic").equals(last));
    assertThat(mainPid(role)).isEqualTo(pid);
  }

  /** Stops the services of these roles together, and checks that none of them fails. */
  void stop(String... roles) {
    String units = "vedette-" + String.join(" vedette-", roles);
    assertThat(
            run("systemctl stop " + units + "; systemctl show --value --property Result " + units)
                .split("\\s+"))
        .hasSameSizeAs(roles)
        .containsOnly("success");
  }
}
