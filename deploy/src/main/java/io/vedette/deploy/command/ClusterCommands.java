package io.vedette.deploy.command;

import io.vedette.cluster.NobodyAnswersException;
import io.vedette.cluster.Patience;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.Await;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterState;
import io.vedette.cluster.local.FormerCluster;
import io.vedette.cluster.local.FormerCluster.Shape;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.local.StartRecording;
import io.vedette.cluster.option.AnyCluster;
import io.vedette.cluster.option.ClusterFolder;
import io.vedette.cluster.view.ClusterView;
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

/** {@code up}, {@code restart}, {@code status} and {@code down}. */
public final class ClusterCommands {
  private ClusterCommands() {}

  @Command(
      name = "up",
      description = "Start a cluster in the background and wait until it is ready.",
      mixinStandardHelpOptions = true)
  static final class Up implements Callable<Integer> {
    @Mixin private ClusterFolder folder;

    @Option(names = "--nodes", description = "node processes (default: 3)")
    private Integer nodes;

    @Option(
        names = "--shards",
        description = "shards; keys of several work together, but take longer (default: 1)")
    private Integer shards;

    @Option(
        names = "--replicas",
        description = "replicas of each shard (default: 2, or fewer where there are fewer nodes)")
    private Integer replicas;

    @Option(names = "--sentinels", description = "sentinels (default: 3)")
    private Integer sentinels;

    @Option(
        names = "--port",
        description = "the proxy's port (default: 6379, or the next free one)")
    private Integer port;

    @Option(
        names = "--set",
        paramLabel = "DIRECTIVE=VALUE",
        description =
            "a directive for the nodes; proxy-* goes to the proxy, down-after-milliseconds and"
                + " failover-timeout to the sentinels, requirepass to all. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(
        names = "--delete-data",
        description = "begin anew: delete the data that the cluster's folder keeps")
    private boolean deleteData;

    @Option(
        names = "--timeout",
        paramLabel = "SECONDS",
        description =
            "how long to wait until it is ready (default: as long as the processes get on)")
    private Integer timeoutSeconds;

    @Override
    public Integer call() {
      LocalCluster cluster = folder.cluster();
      cluster.awaitDown(Up::tell);
      if (deleteData) {
        cluster.deleteData(Up::tell);
      }
      return cluster.running().isPresent() ? revive(cluster) : start(cluster);
    }

    private static void tell(String line) {
      System.out.println("  " + line);
    }

    private Patience patience() {
      return timeoutSeconds == null
          ? Patience.whileMoving()
          : Patience.atMost(Duration.ofSeconds(timeoutSeconds));
    }

    private int revive(LocalCluster cluster) {
      System.out.println("a cluster runs in " + cluster.dir() + " already:");
      if (Stream.of(nodes, shards, replicas, sentinels, port).anyMatch(Objects::nonNull)
          || !settings.isEmpty()) {
        tell("it keeps the options that it was started with; others need a down first");
      }
      ClusterState state = cluster.revive(patience(), Up::tell);
      System.out.println();
      System.out.print(StatusReport.text(ClusterView.look(state.roster())));
      return 0;
    }

    private int start(LocalCluster cluster) {
      PrintStream out = System.out;
      Optional<FormerCluster> former = FormerCluster.in(cluster.dir());
      ClusterOptions options = options(former);
      long start = System.nanoTime();
      ClusterState state = cluster.up(options, patience(), Up::tell);
      out.printf(
          Locale.ROOT,
          "ready after %.1f s: %s with a master and %d replicas in sync%n",
          (System.nanoTime() - start) / 1e9,
          options.shards() == 1 ? "one shard" : options.shards() + " shards, each",
          options.replicas());
      if (former.filter(FormerCluster::hasData).isPresent()) {
        out.println("with the data of last time; --delete-data begins anew");
      }
      Address proxy = state.proxy();
      if (proxy.port() != options.port()) {
        out.println("port " + options.port() + " is in use, the proxy took " + proxy.port());
      }
      out.println("  redis-cli -p " + proxy.port() + " set foo bar");
      state
          .members(ProcessRole.PROXY)
          .forEach(
              one ->
                  out.println("  http://127.0.0.1:" + one.member().httpPort() + " in a browser"));
      out.println("  sentinels: " + state.sentinels());
      return 0;
    }

    /** What was not said is as it was last time. */
    private ClusterOptions options(Optional<FormerCluster> former) {
      Optional<Shape> shape = former.map(FormerCluster::shape);
      ClusterOptions usual = ClusterOptions.defaults();
      int wantedNodes = or(nodes, shape.map(Shape::nodes), usual.nodes());
      return new ClusterOptions(
          wantedNodes,
          or(shards, shape.map(Shape::shards), usual.shards()),
          or(
              replicas,
              shape.map(Shape::replicas).filter(count -> count < wantedNodes),
              Math.min(usual.replicas(), wantedNodes - 1)),
          or(sentinels, shape.map(Shape::sentinels), usual.sentinels()),
          or(port, former.flatMap(FormerCluster::proxyPort), usual.port()),
          port != null,
          settings.stream().map(Setting::parse).toList());
    }

    private static int or(Integer said, Optional<Integer> former, int usual) {
      return said != null ? said : former.orElse(usual);
    }
  }

  @Command(
      name = "status",
      description = {
        "Show shards, masters, replicas, offsets, lag, sentinels, epochs and pids.",
        "The exit status is 0 when the cluster is ready."
      },
      mixinStandardHelpOptions = true)
  static final class Status implements Callable<Integer> {
    private static final int NOT_READY = 1;

    @Mixin private AnyCluster cluster;

    @Option(names = "--json", description = "as JSON, for tools")
    private boolean json;

    @Option(
        names = "--wait",
        paramLabel = "SECONDS",
        description = "wait until it is ready, at most so long")
    private int waitSeconds;

    @Override
    public Integer call() {
      if (waitSeconds > 0) {
        Await.until(Duration.ofSeconds(waitSeconds), this::isReady);
      }
      ClusterView view = ClusterView.look(cluster.roster().withHttp());
      System.out.println(json ? StatusReport.json(view) : StatusReport.text(view).stripTrailing());
      return view.missing().isEmpty() ? 0 : NOT_READY;
    }

    private boolean isReady() {
      try {
        return ClusterView.look(cluster.roster()).missing().isEmpty();
      } catch (NobodyAnswersException _) {
        // The sentinels, too, may have been started a moment ago.
        return false;
      }
    }
  }

  @Command(
      name = "down",
      description = "End every process of a cluster; its data are there at the next up.",
      mixinStandardHelpOptions = true)
  static final class Down implements Callable<Integer> {
    @Mixin private ClusterFolder folder;

    @Option(
        names = "--force",
        description = "also kill nodes that cannot save; what they have not saved is lost")
    private boolean force;

    @Override
    public Integer call() {
      LocalCluster cluster = folder.cluster();
      int ended = force ? cluster.destroy() : cluster.down(System.out::println);
      System.out.println(
          ended == 0 ? "nothing runs in " + cluster.dir() : "ended " + ended + " processes");
      return 0;
    }
  }

  @Command(
      name = "train",
      description = "Record how the processes start (the launcher calls this after a build).",
      hidden = true)
  static final class Train implements Callable<Integer> {
    @Parameters(paramLabel = "FOLDER")
    private Path folder;

    @Override
    public Integer call() throws IOException {
      new StartRecording(folder).run();
      return 0;
    }
  }
}
