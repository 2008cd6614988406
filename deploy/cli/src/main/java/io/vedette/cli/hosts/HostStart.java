package io.vedette.cli.hosts;

import io.vedette.cli.hosts.HostJoin.Joined;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.local.MemberConfiguration;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyRebalanceClient;
import io.vedette.runtime.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts the processes of a host that has joined, and waits until they serve. Blocking. */
public final class HostStart {
  private static final Path SERVICES = Path.of("/etc/vedette");
  private static final Path SYSTEMD = Path.of("/run/systemd/system");
  private static final String ROOT = "root";
  private static final Duration START = Duration.ofMinutes(2);
  private static final int POLL_MS = 500;

  /** The timeout without progress. A large full resync reports none while it runs. */
  private static final Duration QUIET = Duration.ofMinutes(10);

  private final HostJoin host;
  private final Path directory;
  private final Consumer<String> progress;
  private final List<Started> started = new ArrayList<>();

  private record Started(String role, ProcessId id, Path log) {}

  /**
   * @param directory contains the configuration files
   * @param progress receives progress messages
   */
  public HostStart(HostJoin host, Path directory, Consumer<String> progress) {
    this.host = host;
    this.directory = directory.toAbsolutePath().normalize();
    this.progress = progress;
  }

  /** Starts the systemd services of a package installation, or else background processes. */
  public void start() {
    if (directory.equals(SERVICES) && Files.isDirectory(SYSTEMD)) {
      List<String> services = host.roles().stream().map("vedette-"::concat).toList();
      ExternalProgram.Output output =
          ExternalProgram.run(
              Stream.concat(Stream.of("systemctl", "enable", "--now"), services.stream()).toList(),
              START);
      if (output.status() != 0) {
        throw new ClusterException("cannot start the services: " + output.text().strip());
      }
      progress.accept("started " + String.join(" and ", services));
      return;
    }
    for (String role : host.roles()) {
      Path log = directory.resolve(role + ".log");
      ProcessId id =
          launcherFor(host.file(role), log)
              .start(log, List.of(role, "--config", host.file(role).toString()));
      started.add(new Started(role, id, log));
      progress.accept("started the " + role + " (pid " + id.pid() + "); log: " + log);
    }
  }

  /**
   * Returns a launcher that runs as the owner of the data, so that root creates no files that the
   * service cannot write later.
   */
  private static Launcher launcherFor(Path configuration, Path log) {
    Launcher launcher = Launcher.ofCheckout();
    Path data =
        Path.of(MemberConfiguration.read(configuration).directives().getOrDefault("dir", "."))
            .toAbsolutePath();
    while (Files.notExists(data)) {
      data = data.getParent();
    }
    try {
      UserPrincipal owner = Files.getOwner(data);
      if (!System.getProperty("user.name").equals(ROOT)
          || owner.getName().equals(ROOT)
          || !owner.equals(Files.getOwner(configuration))) {
        return launcher;
      }
      Files.setOwner(
          Files.write(log, new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND),
          owner);
      return launcher.behind(
          "setpriv",
          "--clear-groups",
          "--reuid=" + owner.getName(),
          "--regid=" + Files.getAttribute(configuration, "unix:gid"));
    } catch (IOException e) {
      throw new ClusterException(
          "cannot start as the owner of " + data + ": " + FileErrors.reason(e), e);
    }
  }

  /**
   * Waits until the state is no longer {@link JoinState.Waiting}, and a ready node has its copies.
   */
  public JoinState await(Joined joined) {
    ClientAccess access = MemberConfiguration.read(host.file(host.roles().getFirst())).access();
    String lastReported = "";
    long lastReportNs = System.nanoTime();
    while (true) {
      for (Started one : started) {
        if (!one.id().isAlive()) {
          throw new ClusterException(
              "the "
                  + one.role()
                  + " exited; last lines of its log:\n"
                  + Launcher.tailOf(one.log()));
        }
      }
      ClusterView view = ClusterView.look(ClusterInventory.of(joined.sentinels(), access));
      JoinState state =
          host.roles().contains("sentinel")
              ? JoinState.ofSentinel(view, joined.names().getFirst())
              : JoinState.ofHost(view, joined.names());
      if (state instanceof JoinState.Ready) {
        CopyRebalanceClient.complete(view.inventory(), progress);
      }
      if (!(state instanceof JoinState.Waiting(String missing))) {
        return state;
      }
      if (!missing.equals(lastReported)) {
        progress.accept(missing);
        lastReported = missing;
        lastReportNs = System.nanoTime();
      }
      if (System.nanoTime() - lastReportNs > QUIET.toNanos()) {
        throw new ClusterException(
            "no progress for "
                + QUIET.toMinutes()
                + " minutes: "
                + missing
                + ". The processes are still running");
      }
      PollSleep.ms(POLL_MS);
    }
  }
}
