package io.vedette.embedded;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.StopSignal;
import io.vedette.cluster.local.ClusterLayout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.PreviousCluster;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.FreePorts;
import io.vedette.http.WebPort;
import io.vedette.transport.ConnectionDirectives;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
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
      names = "--proxies",
      description = "Number of proxies, on consecutive ports if these are free (default: 1).")
  private int proxies = 1;

  @Option(
      names = "--port",
      description =
          "Proxy port (default: 6379, or the next free port). The sentinels move with it.")
  private Integer port;

  @Option(
      names = "--fault-port",
      paramLabel = "PORT",
      description =
          "HTTP port for 'vedette fault' (default: 8380, or the next free port); 0 disables it.")
  private Integer faultPort;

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
    VedetteClusterOptions options = VedetteCluster.with().shards(shards).proxies(proxies);
    for (Setting setting : settings.stream().map(Setting::parse).toList()) {
      options = options.set(setting.directive(), setting.value());
    }
    ClusterOptions wanted =
        options.toClusterOptions(
            port == null ? ClusterOptions.defaults().port() : port, port != null);
    System.out.println(
        "starting 3 sentinels, 3 nodes and "
            + (proxies == 1 ? "a proxy" : proxies + " proxies")
            + " in one process");
    try (VedetteCluster cluster = options.start(ports -> layout(wanted, ports), this::arguments);
        WebPort faults =
            faultPort == 0 ? null : FaultPort.open(cluster, addresses(), faultPort, password())) {
      System.out.printf(
          Locale.ROOT,
          """
          ready after %.1f s
            try: vedette cli -p %d set foo bar
            proxy: %s
            read-only port: %d
            sentinels: %s (master name: %s)
            dashboard: %s
            fault port: %s
            logs: %s
          One process survives no real crash, and Ctrl-C deletes the data. Use 'vedette up' for \
          separate processes.
          """,
          ManagementFactory.getRuntimeMXBean().getUptime() / 1e3,
          cluster.port(),
          cluster.proxies().stream()
              .map(it -> it.layout().address().toString())
              .collect(Collectors.joining(",")),
          PreviousCluster.in(cluster.directory()).orElseThrow().replicaPort(),
          String.join(",", cluster.sentinels()),
          cluster.masterName(),
          cluster.dashboard(),
          faults == null ? "none" : faults.number(),
          cluster.directory().resolve("log"));
      stopped.acquireUninterruptibly();
    }
    return 0;
  }

  /** Gives the dashboard and the replicas predictable ports too, which a container can publish. */
  private ClusterLayout layout(ClusterOptions options, FreePorts ports) {
    if (faultPort != null && faultPort != 0) {
      ClusterException.require(
          faultPort > 0 && faultPort <= 65535, "--fault-port must be 0 to 65535, not " + faultPort);
      ClusterException.require(
          ports.takeFixed(faultPort),
          "port " + faultPort + " is in use; choose another with --fault-port");
    }
    int replicaPort = FreePorts.search().near(FreePorts.standardOrConfigured(REPLICA_PORT));
    List<Setting> defaults =
        replicaPort == options.port()
            ? List.of()
            : List.of(Setting.parse("proxy-replica-port=" + replicaPort));
    ClusterLayout chosen =
        ClusterLayout.choose(
            options.withDefaults(defaults),
            FreePorts.standardOrConfigured(ConnectionDirectives.DEFAULT_SENTINEL_PORT),
            ports,
            Optional.empty());
    List<ClusterMember> members = new ArrayList<>(chosen.members());
    ClusterMember proxy = members.removeLast();
    int dashboard = ports.near(FreePorts.standardOrConfigured(DASHBOARD_PORT));
    members.add(
        new ClusterMember(
            proxy.role(), proxy.name(), proxy.port(), proxy.controlPort(), dashboard));
    if (faultPort == null) {
      faultPort = ports.near(FreePorts.standardOrConfigured(FaultPort.DEFAULT_PORT));
    }
    return new ClusterLayout(chosen.options(), members);
  }

  /** Returns the addresses on which clients are accepted. */
  private List<String> addresses() {
    if (bind == null || bind.equals(LOOPBACK)) {
      return List.of(LOOPBACK);
    }
    return List.of("0.0.0.0", "*", "::").contains(bind) ? List.of(bind) : List.of(LOOPBACK, bind);
  }

  /** Returns the last value of {@code requirepass}; empty for none. */
  private String password() {
    return settings.stream()
        .map(Setting::parse)
        .filter(it -> it.directive().equals("requirepass"))
        .map(Setting::value)
        .reduce("", (_, later) -> later);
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
      arguments.addAll(addresses());
      if (role == ProcessRole.PROXY) {
        arguments.addAll(List.of("--protected-mode", "no"));
        if (password().isEmpty()) {
          arguments.addAll(List.of("--http-open", "yes"));
        }
      }
    }
    return arguments;
  }
}
