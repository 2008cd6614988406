package io.vedette.node.proxy.config;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.ExternalDirectives;
import io.vedette.control.SentinelDiscovery;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.JoinQuery;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.http.WebDirectives;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.file.DiskStep;
import io.vedette.runtime.file.OwnedFile;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.transport.BindAddress;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.CpuList;
import io.vedette.transport.RequestCoalescing;
import io.vedette.transport.tls.TlsDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Defines the directives of a proxy's configuration file and builds a {@link ProxyConfig} from
 * them.
 */
public final class ProxyDirectives {
  static final Directive<String> NAME = Directive.text("name", "").immutable();

  /** The address announced to other processes; if empty, the first one in {@code bind}. */
  static final Directive<String> ANNOUNCE = Directive.text("announce-host", "").immutable();

  public static final Directive<Integer> PORT =
      Directive.integer("port", ConnectionDirectives.DEFAULT_PORT, 0, 65_535).immutable();
  static final Directive<Integer> CONTROL_PORT =
      Directive.integer("control-port", 0, 0, 65_535).immutable();
  static final Directive<List<String>> SENTINELS = Directive.texts("sentinels").immutable();

  /** The directory in which the proxy remembers the sentinels; empty for none. */
  static final Directive<String> DIR = Directive.text("dir", "").immutable();

  static final Directive<String> PASSWORD = LoginDirectives.REQUIREPASS.immutable();

  /** Whether remote clients are rejected while the user {@code default} has no password. */
  static final Directive<Boolean> PROTECTED_MODE =
      Directive.yesNo("protected-mode", true).immutable();

  static final Directive<String> MASTER_AUTH = Directive.password("masterauth").immutable();
  static final Directive<Integer> DATABASES =
      Directive.integer("databases", ConnectionDirectives.DEFAULT_DATABASES, 1, 65_536).immutable();

  /** Whether to replace a running proxy that has the same configuration. */
  public static final Directive<Boolean> TAKE_OVER =
      Directive.yesNo("take-over", false).immutable();

  /** The read-only port, which the sentinels list as a replica; 0 for none. */
  public static final Directive<Integer> REPLICA_PORT =
      Directive.integer("proxy-replica-port", 0, 0, 65_535).immutable();

  /** Longest time that a command waits for a master. */
  public static final Directive<Long> PARK_TIMEOUT =
      Directive.number("proxy-park-timeout-ms", 10_000, 1, 3_600_000).immutable();

  /** The maximum total size of the commands that wait for masters. */
  public static final Directive<Long> PARK_BYTES =
      Directive.memory("proxy-park-max-bytes", 64L << 20, 0, Long.MAX_VALUE).immutable();

  /** Whether multi-key commands are atomic, and pipelines keep their order, across shards. */
  public static final Directive<AtomicCommandsMode> ATOMIC =
      Directive.choice("proxy-atomic-commands", AtomicCommandsMode.AUTO).immutable();

  /** Whether subscribers are disconnected when they may have missed messages. */
  public static final Directive<Boolean> CLOSE_SUBSCRIBERS =
      Directive.yesNo("proxy-close-subscribers-on-loss", true).immutable();

  /** The longest pause to batch the requests of many clients; see {@link RequestCoalescing}. */
  public static final Directive<Integer> COALESCE_US =
      Directive.integer("proxy-coalesce-requests-us", 200, 0, 1000).immutable();

  public static final Directives ALL =
      TlsDirectives.with(
          NAME,
          ControlDirectives.DATABASE,
          ControlDirectives.BIND,
          ANNOUNCE,
          PORT,
          REPLICA_PORT,
          ExternalDirectives.PROXY.host(),
          ExternalDirectives.PROXY.port(),
          ExternalDirectives.PROXY.replicaPort(),
          CONTROL_PORT,
          ControlDirectives.SECRET_FILE,
          ControlDirectives.OPEN,
          SENTINELS,
          ControlDirectives.JOIN,
          ControlDirectives.ZONE,
          DIR,
          PASSWORD,
          PROTECTED_MODE,
          MASTER_AUTH,
          DATABASES,
          LoginDirectives.MAXCLIENTS,
          ConnectionDirectives.TIMEOUT,
          ConnectionDirectives.TCP_BACKLOG,
          ConnectionDirectives.TCP_KEEPALIVE,
          ConnectionDirectives.QUERY_BUFFER_LIMIT,
          ConnectionDirectives.PROTO_MAX_BULK_LEN,
          LoginDirectives.PUBSUB_DEFAULT,
          LoginDirectives.ACLLOG_MAX_LEN,
          ConnectionDirectives.IO_THREADS,
          CpuList.SERVER_CPULIST,
          PARK_TIMEOUT,
          PARK_BYTES,
          ATOMIC,
          CLOSE_SUBSCRIBERS,
          COALESCE_US,
          TAKE_OVER,
          WebDirectives.PORT,
          WebDirectives.OPEN,
          ServiceDirectives.LOGLEVEL,
          Watchdog.EXIT);

  private ProxyDirectives() {}

  /**
   * Reads {@code --config FILE [--directive value]...}.
   *
   * @throws ConfigException with file, line and reason
   */
  public static ConfigSet parse(List<String> arguments) throws ConfigException {
    ConfigSet values = new ConfigSet(ALL);
    values.load(line(arguments).read(System.in));
    for (Directive<?> needed : List.of(NAME, CONTROL_PORT)) {
      if (values.isDefault(needed)) {
        throw new ConfigException("the required directive '" + needed.name() + "' is missing");
      }
    }
    SentinelDiscovery.check(values, SENTINELS);
    return values;
  }

  public static CommandLine line(List<String> arguments) {
    boolean isNamed = !arguments.isEmpty() && arguments.getFirst().equals("--config");
    return CommandLine.parse(isNamed ? arguments.subList(1, arguments.size()) : arguments);
  }

  /**
   * Builds the configuration from the parsed directives.
   *
   * @throws ConfigException if an address is invalid
   * @throws IOException if the sentinels must be discovered and no member reports them
   */
  public static ProxyConfig config(
      ConfigSet values,
      PeerAuthentication peerAuthentication,
      DatabaseDirectives databaseDirectives)
      throws ConfigException, IOException {
    Endpoint control = new Endpoint(host(values), values.get(CONTROL_PORT));
    Optional<Path> directory =
        values.get(DIR).isEmpty()
            ? Optional.empty()
            : Optional.of(Files.createDirectories(Path.of(values.get(DIR))));
    SentinelDirectory sentinels =
        new SentinelDiscovery(
                new JoinQuery(control, peerAuthentication),
                directory.map(path -> name -> new OwnedFile(path.resolve(name), DiskStep.NONE)))
            .sentinels(values, SENTINELS);
    try {
      return new ProxyConfig(
          values.get(NAME),
          values.get(ControlDirectives.DATABASE),
          values.get(ControlDirectives.BIND),
          host(values),
          values.get(PORT) == 0 ? values.get(TlsDirectives.PORT) : values.get(PORT),
          values.get(REPLICA_PORT),
          ExternalDirectives.PROXY.ofProxy(values),
          control,
          sentinels,
          values.get(PASSWORD),
          values.get(PROTECTED_MODE),
          () -> peerAuthentication.loginPassword(values.get(MASTER_AUTH)),
          peerAuthentication::isMember,
          values.get(DATABASES),
          values.get(LoginDirectives.MAXCLIENTS),
          values.get(ConnectionDirectives.TIMEOUT),
          values.get(ConnectionDirectives.TCP_BACKLOG),
          values.get(PARK_TIMEOUT),
          values.get(PARK_BYTES),
          values.get(ATOMIC),
          values.get(CLOSE_SUBSCRIBERS),
          values.get(COALESCE_US),
          values.get(ConnectionDirectives.IO_THREADS),
          values.get(CpuList.SERVER_CPULIST),
          values.get(ControlDirectives.ZONE),
          databaseDirectives);
    } catch (IllegalArgumentException e) {
      throw new ConfigException(e.getMessage());
    }
  }

  /** Returns the rules for authenticating control plane peers. */
  public static PeerAuthentication peerAuthentication(ConfigSet values) throws ConfigException {
    return PeerAuthentication.of(
            values.get(ControlDirectives.SECRET_FILE),
            values.get(ControlDirectives.OPEN),
            values.get(ControlDirectives.DATABASE),
            values.get(ControlDirectives.BIND))
        .prepareTls();
  }

  private static String host(ConfigSet values) throws ConfigException {
    return BindAddress.reachable(
        values.get(ControlDirectives.BIND), values.get(ANNOUNCE), ANNOUNCE.name());
  }

  /** All settings as CONFIG GET shows them. */
  public static Map<String, String> shown(ConfigSet values) {
    return values.matching(List.of("*"));
  }
}
