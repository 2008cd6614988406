package io.vedette.embedded;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.StopSignal;
import io.vedette.cluster.local.ClusterLayout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.PreviousCluster;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.FreePorts;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code demo} command, which runs an embedded cluster until a signal stops it. */
@Command(
    name = "demo",
    description =
        "Run a whole cluster in this one process until Ctrl-C, for development. It keeps no data.")
public final class DemoCommand implements Callable<Integer> {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int DASHBOARD_PORT = 8379;
  private static final int REPLICA_PORT = 6390;

  @Option(names = "--shards", description = "Number of shards (default: 1).")
  private int shards = ClusterOptions.defaults().shards();

  @Option(
      names = "--port",
      description =
          "Proxy port (default: 6379, or the next free port). The sentinels move with it.")
  private Integer port;

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description =
          "Also accept clients on this address, such as 0.0.0.0 in a container. They need no"
              + " password unless requirepass is set.")
  private String bind;

  @Option(
      names = "--announce-host",
      paramLabel = "HOST",
      description = "The host that Sentinel clients are sent to (default: 127.0.0.1).")
  private String announceHost;

  @Option(
      names = "--set",
      paramLabel = "DIRECTIVE=VALUE",
      description = "Set a configuration directive, as for 'up'. Repeatable.")
  private List<String> settings = new ArrayList<>();

  /** Created by picocli. */
  public DemoCommand() {}

  @Override
  public Integer call() {
    Semaphore stopped = new Semaphore(0);
    return StopSignal.run(() -> run(stopped), stopped::release);
  }

  private int run(Semaphore stopped) {
    VedetteClusterOptions options = VedetteCluster.with().shards(shards);
    for (Setting setting : settings.stream().map(Setting::parse).toList()) {
      options = options.set(setting.directive(), setting.value());
    }
    ClusterOptions wanted =
        options.toClusterOptions(
            port == null ? ClusterOptions.defaults().port() : port, port != null);
    System.out.println("starting 3 sentinels, 3 nodes and a proxy in one process");
    try (VedetteCluster cluster = options.start(ports -> layout(wanted, ports), this::arguments)) {
      System.out.printf(
          Locale.ROOT,
          """
          ready after %.1f s
            try: vedette cli -p %3$d set foo bar
            proxy: %s:%d
            read-only port: %d
            sentinels: %s (master name: %s)
            dashboard: %s
            logs: %s
          One process survives no real crash, and Ctrl-C deletes the data. Use 'vedette up' for \
          separate processes.
          """,
          ManagementFactory.getRuntimeMXBean().getUptime() / 1e3,
          cluster.host(),
          cluster.port(),
          PreviousCluster.in(cluster.directory()).orElseThrow().replicaPort(),
          String.join(",", cluster.sentinels()),
          cluster.masterName(),
          cluster.dashboard(),
          cluster.directory().resolve("log"));
      stopped.acquireUninterruptibly();
    }
    return 0;
  }

  /** Gives the dashboard and the replicas predictable ports too, which a container can publish. */
  private static ClusterLayout layout(ClusterOptions options, FreePorts ports) {
    int replicaPort = FreePorts.search().near(FreePorts.standardOrConfigured(REPLICA_PORT));
    List<Setting> defaults =
        replicaPort == options.port()
            ? List.of()
            : List.of(Setting.parse("proxy-replica-port=" + replicaPort));
    ClusterLayout chosen =
        ClusterLayout.choose(
            options.withDefaults(defaults),
            FreePorts.standardOrConfigured(ClusterLayout.DEFAULT_SENTINEL_PORT),
            ports,
            Optional.empty());
    List<ClusterMember> members = new ArrayList<>(chosen.members());
    ClusterMember proxy = members.removeLast();
    int dashboard = ports.near(FreePorts.standardOrConfigured(DASHBOARD_PORT));
    members.add(
        new ClusterMember(
            proxy.role(), proxy.name(), proxy.port(), proxy.controlPort(), dashboard));
    return new ClusterLayout(chosen.options(), members);
  }

  /** Nodes stay on loopback, because clients reach them only through the proxy. */
  private List<String> arguments(ProcessRole role) {
    List<String> arguments = new ArrayList<>();
    if (role != ProcessRole.NODE && announceHost != null) {
      arguments.addAll(List.of("--announce-client-host", announceHost));
    }
    if (role != ProcessRole.NODE && bind != null && !bind.equals(LOOPBACK)) {
      arguments.addAll(
          List.of(
              role == ProcessRole.PROXY ? "--announce-host" : "--announce-ip", LOOPBACK, "--bind"));
      arguments.addAll(
          List.of("0.0.0.0", "*", "::").contains(bind) ? List.of(bind) : List.of(LOOPBACK, bind));
      if (role == ProcessRole.PROXY) {
        arguments.addAll(List.of("--protected-mode", "no"));
        if (settings.stream()
            .noneMatch(it -> Setting.parse(it).directive().equals("requirepass"))) {
          arguments.addAll(List.of("--http-open", "yes"));
        }
      }
    }
    return arguments;
  }
}
