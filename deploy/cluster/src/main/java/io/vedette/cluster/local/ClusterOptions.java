package io.vedette.cluster.local;

import static io.vedette.cluster.ClusterException.require;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.ProcessRole;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.http.WebDirectives;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.CpuList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The requested size and settings of a local cluster.
 *
 * @param replicas replicas per shard, not counting the master
 * @param port the proxy's port
 * @param portFixed whether exactly that port is required; otherwise a free port may replace it
 * @param settings directives in addition to those that the layout sets
 * @param zones the number of availability zones that the processes are assigned to; 0 for none
 * @param placement the placement rules with which the database is created
 */
public record ClusterOptions(
    int nodes,
    int shards,
    int replicas,
    int sentinels,
    int port,
    boolean portFixed,
    List<Setting> settings,
    int zones,
    DatabaseName database,
    KeyPlacement placement) {
  private static final int MAX_NODES = 64;
  private static final int MAX_SHARDS = 256;
  private static final int MAX_SENTINELS = 15;

  /** Directives that the layout sets and the user cannot override. */
  private static final Set<String> LAYOUT_DIRECTIVES =
      Set.of(
          "name",
          "database",
          "together",
          "bind",
          "port",
          "port-base",
          "control-port",
          "control-secret-file",
          "control-open",
          "http-port",
          "sentinels",
          "dir",
          "nodes",
          "shards",
          "replicas",
          "quorum");

  /** The TLS directives that {@code port 0} requires. */
  private static final List<String> REQUIRED_TLS_DIRECTIVES =
      List.of("tls-cert-file", "tls-key-file", "tls-ca-cert-file");

  static final Setting CLOSED = new Setting("port", "0");

  private static final Set<String> SENTINEL_DIRECTIVES =
      Set.of(
          "down-after-milliseconds",
          "failover-timeout",
          "unclean-election-after-milliseconds",
          "majority-election-after-milliseconds",
          "replace-after-milliseconds",
          "backup-destination",
          "backup-interval",
          "backup-retention",
          "backup-retention-grace",
          "backup-archive",
          "backup-archive-interval",
          "backup-standby-delay",
          "standby-of",
          "spread-after-milliseconds",
          "balance-after-milliseconds");

  /** One directive with its value. */
  public record Setting(String directive, String value) {
    private static final Set<String> OF_EVERY_ROLE =
        Set.of(
            WebDirectives.OPEN.name(),
            "tcp-keepalive",
            "tcp-backlog",
            "acl-pubsub-default",
            "acllog-max-len");
    private static final Set<String> OF_NODES_AND_PROXIES =
        Set.of(CpuList.SERVER_CPULIST.name(), "client-query-buffer-limit", "proto-max-bulk-len");

    /** Reads {@code directive=value}. */
    public static Setting parse(String text) {
      int equals = text.indexOf('=');
      if (equals <= 0) {
        throw new ClusterException("--set expects DIRECTIVE=VALUE, got '" + text + "'");
      }
      require(text.lines().count() == 1, "--set takes a value of one line");
      return new Setting(
          text.substring(0, equals).strip().toLowerCase(Locale.ROOT), text.substring(equals + 1));
    }

    /** Returns whether {@code up} derives this setting from its other options. */
    boolean isManaged() {
      return LAYOUT_DIRECTIVES.contains(directive) && !equals(CLOSED);
    }

    /** Returns whether this is a TLS directive other than the port, which the layout chooses. */
    boolean isTlsSetting() {
      return directive.startsWith("tls-") && !directive.equals("tls-port");
    }

    /** Returns whether the setting applies to processes of this role. */
    boolean appliesTo(ProcessRole role) {
      if (OF_EVERY_ROLE.contains(directive)) {
        return true;
      }
      boolean both = OF_NODES_AND_PROXIES.contains(directive);
      return switch (role) {
        case SENTINEL -> SENTINEL_DIRECTIVES.contains(directive);
        case PROXY -> both || directive.startsWith("proxy-");
        case NODE ->
            both
                || !SENTINEL_DIRECTIVES.contains(directive)
                    && !directive.startsWith("proxy-")
                    && !equals(CLOSED);
      };
    }
  }

  public ClusterOptions {
    settings = List.copyOf(settings);
    requireRange("--nodes", nodes, 1, MAX_NODES);
    requireRange("--shards", shards, 1, MAX_SHARDS);
    require(replicas >= 0, "--replicas must not be negative");
    require(
        replicas < nodes,
        String.format(
            Locale.ROOT,
            "--replicas %d needs %d nodes, because each copy of a shard runs on a"
                + " different node (--nodes is %d)",
            replicas,
            replicas + 1,
            nodes));
    requireRange("--sentinels", sentinels, 1, MAX_SENTINELS);
    requireRange("--zones", zones, 0, MAX_NODES);
    require(
        zones == 0
            || settings.stream()
                .noneMatch(it -> it.directive().equals(ControlDirectives.ZONE.name())),
        "--set availability-zone conflicts with --zones; add --zones 0");
    requireRange("--port", port, 1, 65535);
    if (settings.contains(CLOSED)) {
      List<String> explicitDirectives = settings.stream().map(Setting::directive).toList();
      require(
          explicitDirectives.containsAll(REQUIRED_TLS_DIRECTIVES),
          "--set port=0 disables all non-TLS ports, so it requires "
              + String.join(", ", REQUIRED_TLS_DIRECTIVES));
    }
    for (Setting setting : settings) {
      require(
          !setting.directive().equals("database"), "--set database is not allowed: use --database");
      require(
          !setting.directive().equals("together"), "--set together is not allowed: use --together");
      require(
          !setting.isManaged(),
          "--set " + setting.directive() + " is not allowed: 'up' manages this directive");
    }
  }

  /** Creates the options of a database with the default name and no placement rules. */
  public ClusterOptions(
      int nodes,
      int shards,
      int replicas,
      int sentinels,
      int port,
      boolean portFixed,
      List<Setting> settings,
      int zones) {
    this(
        nodes,
        shards,
        replicas,
        sentinels,
        port,
        portFixed,
        settings,
        zones,
        DatabaseName.DEFAULT,
        KeyPlacement.DEFAULT);
  }

  /** Creates the options of a cluster without zones. */
  public ClusterOptions(
      int nodes,
      int shards,
      int replicas,
      int sentinels,
      int port,
      boolean portFixed,
      List<Setting> settings) {
    this(nodes, shards, replicas, sentinels, port, portFixed, settings, 0);
  }

  /**
   * Returns three nodes, three sentinels and one shard with two replicas. A single shard suits
   * applications with multi-key commands.
   */
  public static ClusterOptions defaults() {
    return new ClusterOptions(3, 1, 2, 3, ConnectionDirectives.DEFAULT_PORT, false, List.of());
  }

  /** Returns a copy with the setting added, unless its directive is already set. */
  ClusterOptions withDefault(Setting setting) {
    if (sets(setting.directive())) {
      return this;
    }
    List<Setting> all = new ArrayList<>(settings);
    all.add(setting);
    return new ClusterOptions(
        nodes, shards, replicas, sentinels, port, portFixed, all, zones, database, placement);
  }

  /** Returns these options with each of the settings whose directive is not set yet. */
  public ClusterOptions withDefaults(List<Setting> defaults) {
    ClusterOptions options = this;
    for (Setting setting : defaults) {
      options = options.withDefault(setting);
    }
    return options;
  }

  /** Whether all connections are to be encrypted. */
  boolean isClosed() {
    return settings.contains(CLOSED);
  }

  boolean sets(String directive) {
    return settings.stream().anyMatch(one -> one.directive().equals(directive));
  }

  /** Returns the options that must match the data already in the cluster directory. */
  PreviousCluster.Shape shape() {
    return new PreviousCluster.Shape(nodes, shards, replicas, sentinels, placement);
  }

  /** How many sentinels must agree that a master is down: a majority. */
  public int quorum() {
    return sentinels / 2 + 1;
  }

  /** The password clients need, where {@code --set requirepass=...} gave one. */
  Optional<String> password() {
    return lastValue("requirepass");
  }

  Optional<String> lastValue(String directive) {
    return settings.stream()
        .filter(setting -> setting.directive().equals(directive))
        .map(Setting::value)
        .reduce((first, last) -> last);
  }

  private static void requireRange(String option, int value, int min, int max) {
    require(
        value >= min && value <= max, option + " must be " + min + " to " + max + ", not " + value);
  }
}
