package io.vedette.sentinel;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.backup.schedule.BackupSettings;
import io.vedette.control.BackupQueries;
import io.vedette.control.ExternalDirectives;
import io.vedette.control.ShutdownGate;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.http.WebDirectives;
import io.vedette.http.WebPort;
import io.vedette.http.WebRoutes;
import io.vedette.http.WebUsers;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.transport.BindAddress;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.tls.Tls;
import io.vedette.transport.tls.TlsDirectives;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A sentinel's configuration, parsed from its configuration file and command line. */
public final class SentinelSettings {
  static final Directive<String> NAME = Directive.text("name", "");
  static final Directive<String> ANNOUNCE_IP = Directive.text("announce-ip", "");
  static final Directive<Integer> PORT =
      Directive.integer("port", ConnectionDirectives.DEFAULT_SENTINEL_PORT, 0, 65_535);
  static final Directive<Integer> CONTROL_PORT = Directive.integer("control-port", 0, 0, 65_535);
  static final Directive<List<String>> SENTINELS = Directive.texts("sentinels");
  static final Directive<Integer> QUORUM = Directive.integer("quorum", 2, 1, 1_000);
  static final Directive<Integer> NODES = Directive.integer(DatabaseSize.NODES, 3, 1, 10_000);
  static final Directive<Integer> SHARDS =
      Directive.integer(DatabaseSize.SHARDS, 3, 1, Topology.MAX_SHARDS);
  static final Directive<List<String>> TOGETHER = Directive.texts("together");
  static final Directive<Integer> REPLICAS =
      Directive.integer(DatabaseSize.REPLICAS, 2, 0, DatabaseSize.MAX_REPLICAS);
  static final Directive<Integer> DOWN_AFTER =
      Directive.integer("down-after-milliseconds", 1_000, 100, 3_600_000);
  static final Directive<Integer> FAILOVER_TIMEOUT =
      Directive.integer("failover-timeout", 10_000, 1_000, 3_600_000);
  static final Directive<Integer> SPREAD_AFTER =
      Directive.integer("spread-after-milliseconds", 60_000, 0, Integer.MAX_VALUE);
  static final Directive<Integer> REPLACE_AFTER =
      Directive.integer("replace-after-milliseconds", 600_000, 0, Integer.MAX_VALUE);
  static final Directive<Integer> BALANCE_AFTER =
      Directive.integer("balance-after-milliseconds", 600_000, 0, Integer.MAX_VALUE);
  static final Directive<Integer> UNCLEAN_ELECTION_AFTER =
      Directive.integer("unclean-election-after-milliseconds", 0, 0, Integer.MAX_VALUE);
  static final Directive<Integer> MAJORITY_ELECTION_AFTER =
      Directive.integer(
          "majority-election-after-milliseconds",
          AgreedSetting.UNSET,
          AgreedSetting.UNSET,
          Integer.MAX_VALUE);
  static final Directive<String> STANDBY_OF =
      Directive.text("standby-of", "").unless(BackupSettings::destinationError);
  static final Directive<String> DIR = Directive.text("dir", "");
  static final Directive<String> AUTH_PASS = Directive.password("auth-pass");

  public static final Directives DIRECTIVES =
      TlsDirectives.with(
          NAME,
          ControlDirectives.DATABASE,
          ControlDirectives.BIND,
          ANNOUNCE_IP,
          ExternalDirectives.SENTINEL.host(),
          ExternalDirectives.SENTINEL.port(),
          PORT,
          CONTROL_PORT,
          ControlDirectives.SECRET_FILE,
          ControlDirectives.OPEN,
          ControlDirectives.ZONE,
          SENTINELS,
          QUORUM,
          NODES,
          SHARDS,
          TOGETHER,
          REPLICAS,
          DOWN_AFTER,
          FAILOVER_TIMEOUT,
          SPREAD_AFTER,
          REPLACE_AFTER,
          BALANCE_AFTER,
          UNCLEAN_ELECTION_AFTER,
          MAJORITY_ELECTION_AFTER,
          BackupSettings.DESTINATION,
          BackupSettings.INTERVAL,
          BackupSettings.RETENTION,
          BackupSettings.RETENTION_GRACE,
          BackupSettings.ARCHIVE,
          BackupSettings.ARCHIVE_INTERVAL,
          BackupSettings.STANDBY_DELAY,
          STANDBY_OF,
          DIR,
          LoginDirectives.REQUIREPASS,
          AUTH_PASS,
          LoginDirectives.MAXCLIENTS,
          LoginDirectives.PUBSUB_DEFAULT,
          LoginDirectives.ACLLOG_MAX_LEN,
          ConnectionDirectives.TCP_BACKLOG,
          ConnectionDirectives.TCP_KEEPALIVE,
          WebDirectives.PORT,
          WebDirectives.OPEN,
          ServiceDirectives.LOGLEVEL,
          ShutdownGate.MAJORITY_TIMEOUT,
          ShutdownGate.DEADLINE,
          Watchdog.EXIT);

  /** The directives that SENTINEL CONFIG GET hides. */
  private static final Set<String> SECRET =
      Set.of(
          LoginDirectives.REQUIREPASS.name(),
          AUTH_PASS.name(),
          TlsDirectives.KEY_PASS.name(),
          TlsDirectives.CLIENT_KEY_PASS.name());

  private final ConfigSet values = new ConfigSet(DIRECTIVES);

  private final Optional<Path> file;

  private SentinelSettings(Optional<Path> file) {
    this.file = file;
  }

  /**
   * Reads {@code FILE [--directive value]...}.
   *
   * @throws ConfigException with file, line and reason
   */
  static SentinelSettings parse(List<String> arguments) throws ConfigException, IOException {
    CommandLine line = CommandLine.parse(arguments);
    SentinelSettings settings = new SentinelSettings(line.file());
    settings.values.load(line.read(System.in).stream().map(SentinelSettings::translate).toList());
    for (Directive<?> needed : List.of(NAME, CONTROL_PORT, SENTINELS, DIR)) {
      if (settings.values.isDefault(needed)) {
        throw new ConfigException("the required directive '" + needed.name() + "' is missing");
      }
    }
    if (!settings.get(STANDBY_OF).isEmpty()
        && !settings.get(BackupSettings.DESTINATION).isEmpty()) {
      throw new ConfigException(
          "standby-of also sets the destination, which both sites share; remove backup-destination");
    }
    return settings;
  }

  /** Rewrites the lines with which Redis Sentinel announces its address behind NAT. */
  private static ConfigLine translate(ConfigLine line) {
    if (line.problem() != null || !line.name().equals("sentinel") || line.arguments().isEmpty()) {
      return line;
    }
    List<String> words = new ArrayList<>(line.arguments());
    switch (words.getFirst().toLowerCase(Locale.ROOT)) {
      case "announce-ip" -> words.set(0, ExternalDirectives.SENTINEL.host().name());
      case "announce-port" -> words.set(0, ExternalDirectives.SENTINEL.port().name());
      default -> {
        return line;
      }
    }
    return new ConfigLine(line.source(), line.number(), line.text(), words, null);
  }

  ConfigSet values() {
    return values;
  }

  <T> T get(Directive<T> directive) {
    return values.get(directive);
  }

  /** Address under which other processes and clients reach this one. */
  private String host() throws ConfigException {
    return BindAddress.reachable(get(ControlDirectives.BIND), get(ANNOUNCE_IP), ANNOUNCE_IP.name());
  }

  private Endpoint control() throws ConfigException {
    return new Endpoint(host(), get(CONTROL_PORT));
  }

  private Endpoint api() throws ConfigException {
    return new Endpoint(host(), get(PORT) == 0 ? get(TlsDirectives.PORT) : get(PORT));
  }

  void configureTls() throws ConfigException {
    Tls.ofMember().configure(values, () -> TlsDirectives.listedPortEntry(values));
  }

  void constrainMaxClients() {
    FileDescriptorBudget.ofProcess().constrain(values, LoginDirectives.MAXCLIENTS);
  }

  /** Opens the HTTP port if one is configured. */
  void openHttpPort(WebUsers users, WebRoutes routes) throws IOException {
    Tls.Entry entry = get(PORT) == 0 ? Tls.Entry.TLS : Tls.Entry.EITHER;
    WebPort.open(values, get(ControlDirectives.BIND), entry, users, routes);
  }

  /** Returns the authentication settings for control plane peers. */
  PeerAuthentication peerAuthentication() throws ConfigException {
    return PeerAuthentication.of(
            get(ControlDirectives.SECRET_FILE),
            get(ControlDirectives.OPEN),
            get(ControlDirectives.DATABASE),
            get(ControlDirectives.BIND))
        .prepareTls();
  }

  Optional<Path> file() {
    return file;
  }

  Path dir() {
    return Path.of(get(DIR));
  }

  /** Returns the line that identifies the owner of the data directory. */
  String owner() {
    return "sentinel " + get(NAME) + " of database " + get(ControlDirectives.DATABASE);
  }

  /** Returns the values of all non-secret directives. */
  Map<String, String> visible() {
    Map<String, String> visible = new TreeMap<>(values.matching(List.of("*")));
    visible.keySet().removeAll(SECRET);
    // Omit the backup settings. They can change at run time, so CONFIG GET reports them.
    return BackupQueries.withoutSettings(visible);
  }

  /** Returns the backup settings of the configuration file, by directive. */
  Map<String, String> backupDefaults() {
    Map<String, String> defaults = new TreeMap<>(values.matching(BackupQueries.SETTINGS));
    if (!get(STANDBY_OF).isEmpty()) {
      defaults.put(BackupSettings.DESTINATION.name(), get(STANDBY_OF));
    }
    return defaults;
  }

  /**
   * Builds the configuration of {@link SentinelCore}.
   *
   * @throws ConfigException if the values conflict
   */
  SentinelConfig core(String id, long incarnation, long pid) throws ConfigException {
    try {
      return new SentinelConfig(
          get(NAME),
          get(ControlDirectives.DATABASE),
          id,
          incarnation,
          pid,
          control(),
          api(),
          ExternalDirectives.SENTINEL.ofSentinel(values),
          get(SENTINELS).stream().map(Endpoint::parse).toList(),
          get(QUORUM),
          get(NODES),
          get(SHARDS),
          get(REPLICAS),
          get(DOWN_AFTER),
          get(FAILOVER_TIMEOUT),
          get(SPREAD_AFTER),
          get(REPLACE_AFTER),
          get(BALANCE_AFTER),
          get(UNCLEAN_ELECTION_AFTER),
          get(MAJORITY_ELECTION_AFTER),
          get(ControlDirectives.ZONE),
          !get(STANDBY_OF).isEmpty(),
          KeyPlacement.of(get(TOGETHER)));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(e.getMessage());
    }
  }
}
