package io.vedette.cli.command;

import io.vedette.cli.hosts.HostJoin;
import io.vedette.cli.hosts.HostJoin.Joined;
import io.vedette.cli.hosts.HostStart;
import io.vedette.cli.hosts.JoinState;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.option.ClusterDirectory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.protocol.topology.GroupView;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code join} command. */
@Command(
    name = "join",
    description = {
      "Add this machine to a running cluster. Copies the node and proxy configuration from"
          + " an existing host, starts both processes, and waits until they are ready.",
      "The configuration directory must contain control.secret and, if the cluster uses"
          + " TLS, the files from 'vedette certificates'.",
      "Without MEMBER, adds a node or sentinel to the local cluster started by 'up'."
    })
final class JoinCommand implements Callable<Integer> {
  private static final Path INSTALLED = Path.of("/etc/vedette");

  @Parameters(
      arity = "0..1",
      paramLabel = "MEMBER",
      description =
          "Any host of the cluster. Use HOST:PORT if it does not use the default control"
              + " ports.")
  private String member;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Configuration directory (default: /etc/vedette). If MEMBER is omitted, DIR is"
              + " the directory of the local cluster.")
  private Path dir;

  @Option(
      names = "--host",
      paramLabel = "HOST",
      description =
          "Name or address that other hosts use to reach this machine (default: the local"
              + " address of the route to MEMBER, or a name from host.crt if that lacks the address).")
  private String host;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      defaultValue = "",
      description = "Availability zone of this machine; required if the cluster uses zones.")
  private String zone;

  @Option(
      names = "--database",
      paramLabel = "NAME",
      description = "Database name of the cluster (default: ${DEFAULT-VALUE}).")
  private String database = DatabaseName.DEFAULT.text();

  @Option(
      names = "--sentinel",
      description = "Add a voting sentinel instead of a node and a proxy.")
  private boolean isSentinel;

  @Option(
      names = "--no-start",
      description = "Write the configuration files, but do not start the processes.")
  private boolean noStart;

  @Option(names = "--no-wait", description = "Do not wait until the processes are ready.")
  private boolean noWait;

  private static void tell(String line) {
    System.out.println("  " + line);
  }

  @Override
  public Integer call() {
    return member == null ? joinHere() : joinHost(dir == null ? INSTALLED : dir);
  }

  private int joinHere() {
    if (host != null || !zone.isEmpty() || noStart || noWait) {
      throw new ClusterException(
          "--host, --zone, --no-start and --no-wait require a MEMBER argument");
    }
    LocalCluster cluster = ClusterDirectory.cluster(dir);
    Timeout timeout = Timeout.whileProgressing();
    ClusterStateFile state =
        isSentinel
            ? cluster.addSentinel(timeout, JoinCommand::tell)
            : cluster.addNode(timeout, JoinCommand::tell);
    System.out.println(
        state.processes().getLast().member().name() + " joined; the cluster is ready");
    if (isSentinel) {
      System.out.println(describe(ClusterView.look(state.inventory()).group()));
    }
    return 0;
  }

  private int joinHost(Path directory) {
    HostJoin join = new HostJoin(directory, database, isSentinel);
    Joined joined = join.write(member, Optional.ofNullable(host), zone);
    String names = String.join(" and ", joined.names());
    System.out.println("configured host " + joined.host() + " with " + names + " in " + directory);
    if (!join.isCertified(joined.host())) {
      System.err.println(
          "warning: host.crt does not name "
              + joined.host()
              + ", so clients that verify host names reject this host; add the name with 'vedette certificates'");
    }
    if (noStart) {
      return 0;
    }
    HostStart start = new HostStart(join, directory, JoinCommand::tell);
    start.start();
    if (!noWait) {
      report(start.await(joined));
    }
    return 0;
  }

  private static void report(JoinState state) {
    if (state instanceof JoinState.NodesLost(List<String> nodes)) {
      System.out.println("joined, but the cluster is not ready:");
      nodes.forEach(node ->
          tell(
              node
                  + " is unreachable; start it, or replace its copies with 'vedette leave "
                  + node
                  + "'"));
      return;
    }
    if (state instanceof JoinState.Voting(GroupView group)) {
      System.out.println(describe(group));
    }
    System.out.println("ready");
  }

  static String describe(GroupView group) {
    int count = group.voters().size();
    return "voting sentinels: "
        + count
        + ", of which "
        + (count - 1) / 2
        + " can fail"
        + (count % 2 == 0 ? "; an odd number is better" : "");
  }
}
