package io.vedette.cli.command;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.NoSentinelReachableException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.StopSignal;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.HostConfiguration;
import io.vedette.cluster.local.KeptSettings;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.local.PreviousCluster;
import io.vedette.cluster.local.PreviousCluster.Shape;
import io.vedette.cluster.local.StartupCacheTraining;
import io.vedette.cluster.option.ClusterDirectory;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.process.ClusterProcesses;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.SiteClient;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.runtime.json.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code up}, {@code status} and {@code down} commands, and {@code train}, which records the
 * startup caches.
 */
public final class LocalClusterCommands {
  private LocalClusterCommands() {}

  @Command(
      name = "up",
      description = "Start a local cluster in the background and wait until it is ready.")
  static final class Up implements Callable<Integer> {
    @Mixin private ClusterDirectory directory;

    @Option(names = "--database", paramLabel = "NAME", description = DatabaseName.HELP)
    private String database;

    @Option(names = "--nodes", description = "Number of nodes (default: 3).")
    private Integer nodes;

    @Option(
        names = "--shards",
        description =
            "Number of shards (default: 1). Cross-shard commands work, but are slower than"
                + " single-shard commands.")
    private Integer shards;

    @Mixin private InitialPlacementOption together;

    @Option(
        names = "--replicas",
        description = "Replicas per shard (default: 2, or fewer if there are not enough nodes).")
    private Integer replicas;

    @Option(names = "--sentinels", description = "Number of sentinels (default: 3).")
    private Integer sentinels;

    @Option(
        names = "--zones",
        description = "Number of availability zones to assign the processes to (default: none).")
    private Integer zones;

    @Option(
        names = "--port",
        description =
            "Proxy port (default: 6379, or the next free port). The sentinels of a new cluster"
                + " move with it, so a second cluster needs only --port and --dir.")
    private Integer port;

    @Option(
        names = "--set",
        paramLabel = "DIRECTIVE=VALUE",
        description =
            "Set a configuration directive on the nodes. proxy-* directives apply to the"
                + " proxy, backup-*, *-after-milliseconds and failover-timeout to the sentinels, and"
                + " requirepass to all processes. Later starts keep it. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(
        names = "--unset",
        paramLabel = "DIRECTIVE",
        description = "Remove a directive that an earlier --set has set. Repeatable.")
    private List<String> unset = new ArrayList<>();

    @Option(names = "--cache", description = DurabilityPreset.CACHE_HELP)
    private boolean isCache;

    @Mixin private StandbyOptions standby;

    @Option(
        names = "--delete-data",
        description = "Delete the data in the cluster directory and start empty.")
    private boolean deleteData;

    @Option(
        names = "--timeout",
        paramLabel = "SECONDS",
        description = "Timeout in seconds (default: wait while there is progress).")
    private Integer timeoutSeconds;

    @Override
    public Integer call() {
      Optional<KeyPlacement> placement =
          together.validate(standby, settings.stream().map(Setting::parse).toList());
      LocalCluster cluster = directory.cluster();
      return StopSignal.run(() -> run(cluster, placement), Thread.currentThread()::interrupt);
    }

    private int run(LocalCluster cluster, Optional<KeyPlacement> placement) {
      try {
        cluster.awaitDown(Up::tell);
        if (deleteData) {
          cluster.deleteData(Up::tell);
        }
        return cluster.running().isPresent()
            ? revive(cluster, placement)
            : start(cluster, placement);
      } catch (ClusterException e) {
        throw Thread.interrupted()
            ? new ClusterException("interrupted; " + describeRunning(cluster), e)
            : e;
      }
    }

    private static String describeRunning(LocalCluster cluster) {
      List<String> names =
          ClusterProcesses.of(cluster.dir()).stream().map(ClusterProcesses.Found::name).toList();
      return names.isEmpty()
          ? "no process of the cluster is running"
          : "still running: "
              + String.join(", ", names)
              + "\nTo stop them: vedette down --dir "
              + cluster.dir();
    }

    private static void printDashboard(ClusterStateFile state) {
      String scheme = state.access().encryption().isPresent() ? "https://" : "http://";
      for (ClusterStateFile.Running proxy : state.members(ProcessRole.PROXY)) {
        tell("dashboard: " + scheme + Address.local(proxy.member().httpPort()));
      }
    }

    private static void tell(String line) {
      System.out.println("  " + line);
    }

    private int revive(LocalCluster cluster, Optional<KeyPlacement> placement) {
      System.out.println("a cluster is already running in " + cluster.dir() + ":");
      if (Stream.of(nodes, shards, replicas, sentinels, zones, port, database)
              .anyMatch(Objects::nonNull)
          || !settings.isEmpty()
          || !unset.isEmpty()
          || isCache
          || !standby.directives().isEmpty()) {
        tell("ignoring the cluster options; to change them, run 'vedette down' first");
        tell("to start a second cluster, choose another directory with --dir");
      }
      ClusterStateFile state = cluster.restartStopped(Timeout.ofSeconds(timeoutSeconds), Up::tell);
      printDashboard(state);
      System.out.println();
      ClusterView view = ClusterView.look(state.inventory());
      System.out.print(StatusReport.text(StatusSnapshot.of(view)));
      placement.ifPresent(wanted -> warnIfDifferent(wanted, view));
      return 0;
    }

    private int start(LocalCluster cluster, Optional<KeyPlacement> placement) {
      PrintStream out = System.out;
      Optional<PreviousCluster> former = PreviousCluster.in(cluster.dir());
      ClusterOptions options =
          options(former, placement, settings(cluster.dir(), former))
              .withDefaults(durability(former));
      if (isCache) {
        former.flatMap(previous -> previous.cacheWarning(options)).ifPresent(out::println);
      }
      long start = System.nanoTime();
      ClusterStateFile state = cluster.up(options, Timeout.ofSeconds(timeoutSeconds), Up::tell);
      long readyNs = System.nanoTime();
      // A reshard or CONFIG SET may have changed the size since the cluster was created.
      ClusterView view = ClusterView.look(state.inventory());
      out.printf(
          Locale.ROOT,
          "ready after %.1f s: %s with a master and %d replicas in sync%n",
          (readyNs - start) / 1e9,
          view.shards().size() == 1 ? "one shard" : view.shards().size() + " shards, each",
          view.inventory().replicas());
      if (former.filter(PreviousCluster::hasData).isPresent()) {
        out.println("existing data was loaded; use --delete-data to start empty");
      }
      SiteStatus site = new SiteClient(state.inventory()).status();
      Address proxy = state.proxy();
      if (proxy.port() != options.port()) {
        out.println(
            "port "
                + options.port()
                + " is in use; the proxy listens on port "
                + proxy.port()
                + " instead");
      }
      tell(
          "try: "
              + Launcher.ofCheckout().displayName()
              + " cli"
              + (directory.isNamed() ? " --dir " + cluster.dir() : "")
              + (site.role().ownsStreams() ? " set foo bar" : " get foo"));
      tell("proxy: " + proxy);
      printDashboard(state);
      out.println("  sentinels: " + state.sentinels());

      if (site.isInUse()) {
        out.println("  site: " + site.summary());
      } else if (!standby.directives().isEmpty()) {
        out.println(
            "warning: --standby-of applies only to a new cluster, so this one stays a primary");
      }
      placement.ifPresent(wanted -> warnIfDifferent(wanted, view));
      return 0;
    }

    private static void warnIfDifferent(KeyPlacement wanted, ClusterView view) {
      if (!wanted.equals(view.placement())) {
        System.out.println(
            "warning: --together applies only to a new cluster; to change the placement rules of"
                + " this one, run 'vedette reshard --together'");
      }
    }

    /** Returns the settings of this start, and reports those that come from earlier starts. */
    private List<Setting> settings(Path dir, Optional<PreviousCluster> former) {
      List<String> removed = unset.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
      List<Setting> all = new ArrayList<>(KeptSettings.replacements(removed));
      settings.stream().map(Setting::parse).forEach(all::add);
      standby.directives().forEach((name, value) -> all.add(new Setting(name, value)));
      KeptSettings kept =
          former.map(it -> KeptSettings.in(dir, it).except(all, removed)).orElse(KeptSettings.NONE);
      if (!kept.settings().isEmpty()) {
        tell("keeping earlier settings: " + kept.names() + " (remove one with --unset)");
      }
      all.addAll(0, kept.settings());
      return all;
    }

    /** Omitted options keep their values from the previous start. */
    private ClusterOptions options(
        Optional<PreviousCluster> former, Optional<KeyPlacement> placement, List<Setting> all) {
      Optional<Shape> shape = former.map(PreviousCluster::shape);
      Optional<Integer> knownShards = shape.map(Shape::shards).or(standby::archivedShards);
      ClusterOptions usual = ClusterOptions.defaults();
      int wantedNodes = or(nodes, shape.map(Shape::nodes), usual.nodes());
      return new ClusterOptions(
          wantedNodes,
          or(shards, knownShards, usual.shards()),
          or(
              replicas,
              shape.map(Shape::replicas).filter(count -> count < wantedNodes),
              Math.min(usual.replicas(), wantedNodes - 1)),
          or(sentinels, shape.map(Shape::sentinels), usual.sentinels()),
          or(port, former.flatMap(PreviousCluster::proxyPort), usual.port()),
          port != null,
          all,
          or(zones, former.map(PreviousCluster::zones), usual.zones()),
          Optional.ofNullable(database)
              .or(() -> former.map(PreviousCluster::database))
              .map(DatabaseName::new)
              .orElse(usual.database()),
          placement.or(() -> shape.map(Shape::placement)).orElse(usual.placement()));
    }

    private List<Setting> durability(Optional<PreviousCluster> former) {
      return isCache
          ? DurabilityPreset.CACHE.settings()
          : former.map(PreviousCluster::durability).orElse(DurabilityPreset.SAFE.settings());
    }

    private static int or(Integer explicitValue, Optional<Integer> former, int usual) {
      return explicitValue != null ? explicitValue : former.orElse(usual);
    }
  }

  @Command(
      name = "status",
      description = {
        "Show the state of a cluster: shards, masters, replicas, replication lag and"
            + " processes.",
        "Exits with status 0 if the cluster is ready."
      })
  static final class Status implements Callable<Integer> {
    private static final int NOT_READY = 1;
    private static final int POLL_MS = 500;

    @Mixin private ClusterSelection cluster;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    @Option(
        names = "--wait",
        paramLabel = "SECONDS",
        description = "Wait up to this many seconds for the cluster to become ready.")
    private int waitSeconds;

    @Override
    public Integer call() {
      cluster.defaultTo(HostConfiguration.INSTALLED);
      long deadlineNs = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
      while (true) {
        try {
          ClusterView view = cluster.survey().viewWithHttpPorts();
          if (view.obstacles().isEmpty() || System.nanoTime() - deadlineNs >= 0) {
            StatusSnapshot status = StatusSnapshot.of(view);
            System.out.println(
                json
                    ? Json.write(StatusJson.of(status))
                    : StatusReport.text(status).stripTrailing());
            // Rolling restarts wait for this cluster, and must not depend on the other site.
            return (waitSeconds > 0 ? view.obstacles() : status.obstacles()).isEmpty()
                ? 0
                : NOT_READY;
          }
        } catch (NoSentinelReachableException e) {
          // The sentinels, too, may have been started a moment ago.
          if (System.nanoTime() - deadlineNs >= 0) {
            throw e;
          }
        }
        PollSleep.ms(POLL_MS);
      }
    }
  }

  @Command(name = "down", description = "Stop a local cluster. Its data is kept for the next 'up'.")
  static final class Down implements Callable<Integer> {
    @Mixin private ClusterDirectory directory;

    @Option(
        names = "--force",
        description = "Kill nodes that cannot save their data. Unsaved data is lost.")
    private boolean force;

    @Override
    public Integer call() {
      LocalCluster cluster = directory.cluster();
      int ended = force ? cluster.destroy() : cluster.down(System.out::println);
      System.out.println(
          ended == 0
              ? "no cluster is running in "
                  + cluster.dir()
                  + HostConfiguration.INSTALLED.advice().map(it -> "; " + it).orElse("")
              : "stopped " + ended + " processes");
      return 0;
    }
  }

  @Command(
      name = "train",
      description = "Record a startup profile for faster starts (run by 'record' and 'package').",
      hidden = true)
  static final class Train implements Callable<Integer> {
    @Parameters(paramLabel = "DIR")
    private Path directory;

    @Override
    public Integer call() throws IOException {
      new StartupCacheTraining(directory).run();
      return 0;
    }
  }
}
