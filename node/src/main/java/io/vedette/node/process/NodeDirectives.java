package io.vedette.node.process;

import io.vedette.control.ExternalDirectives;
import io.vedette.control.ShutdownGate;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives;
import io.vedette.node.subsystem.control.role.SiteGuard;
import io.vedette.node.subsystem.drill.DrillSubsystem;
import io.vedette.node.subsystem.verify.VerifySubsystem;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.transport.ConnectionDirectives;
import java.util.List;
import java.util.stream.Stream;

/** Directives specific to a cluster node, such as its identity and the sentinels' addresses. */
public final class NodeDirectives {
  static final Directive<String> NAME = Directive.text("name", "").immutable();
  public static final Directive<String> DIR = Directive.text("dir", ".").immutable();
  static final Directive<Integer> PORT_BASE =
      Directive.integer("port-base", 0, 0, 65_535).immutable();

  /** With 0, the node's ports accept only TLS connections. Any other value has no effect. */
  static final Directive<Integer> PORT =
      Directive.integer("port", ConnectionDirectives.DEFAULT_PORT, 0, 65_535).immutable();

  static final Directive<Integer> CONTROL_PORT =
      Directive.integer("control-port", 0, 0, 65_535).immutable();

  /** The {@code protected-mode} of the embedded proxy. */
  static final Directive<Boolean> PROXY_PROTECTED_MODE =
      Directive.yesNo("proxy-protected-mode", true).immutable();

  static final Directive<List<String>> SENTINELS = Directive.texts("sentinels").immutable();

  /** The address announced to other processes; if empty, the first one in {@code bind}. */
  static final Directive<String> ANNOUNCE = Directive.text("announce-host", "").immutable();

  /** Port of a proxy inside this process; 0 for none. */
  static final Directive<Integer> PROXY_PORT =
      Directive.integer("proxy-port", 0, 0, 65_535).immutable();

  /** Configuration files of release 0.10 may contain this directive. */
  private static final Directive<Integer> TRUNK_MIN_COPIES =
      Directive.integer("trunk-min-copies", 32, 0, Integer.MAX_VALUE)
          .immutable()
          .noOp("every connection has its own socket");

  private NodeDirectives() {}

  public static List<Directive<?>> all() {
    return Stream.concat(supported().stream(), ignored()).toList();
  }

  /** The directives of a stock {@code redis.conf} that integrate a server with its host. */
  private static Stream<Directive<?>> ignored() {
    return Stream.of(
            "daemonize",
            "logfile",
            "oom-score-adj",
            "oom-score-adj-values",
            "pidfile",
            "supervised",
            "syslog-enabled",
            "syslog-facility",
            "syslog-ident",
            "unixsocket",
            "unixsocketgroup",
            "unixsocketperm")
        .map(name ->
            Directive.texts(name)
                .onlyInFiles()
                .lenientInFiles()
                .unless(_ -> "applies only to a standalone server"));
  }

  private static List<Directive<?>> supported() {
    return List.of(
        NAME,
        ControlDirectives.DATABASE,
        ControlDirectives.BIND,
        PORT,
        DIR,
        ServiceDirectives.LOGLEVEL,
        PORT_BASE,
        CONTROL_PORT,
        ControlDirectives.SECRET_FILE,
        ControlDirectives.OPEN,
        PROXY_PROTECTED_MODE,
        SENTINELS,
        ControlDirectives.JOIN,
        ShutdownGate.MAJORITY_TIMEOUT,
        ShutdownGate.DEADLINE,
        ANNOUNCE,
        PROXY_PORT,
        TRUNK_MIN_COPIES,
        DrillSubsystem.ENABLE_DRILLS,
        ClusterDirectives.CLUSTER_CLIENTS,
        SiteGuard.MAX_ARCHIVE_LAG,
        VerifySubsystem.INTERVAL,
        ProxyDirectives.PARK_TIMEOUT,
        ProxyDirectives.PARK_BYTES,
        ProxyDirectives.COALESCE_US,
        ProxyDirectives.ATOMIC,
        ProxyDirectives.REPLICA_PORT,
        ExternalDirectives.NODE.host(),
        ExternalDirectives.NODE.port(),
        ExternalDirectives.NODE.replicaPort(),
        ProxyDirectives.CLOSE_SUBSCRIBERS);
  }

  /** Returns the rules for authenticating control plane peers. */
  public static PeerAuthentication peerAuthentication(ConfigSet config) throws ConfigException {
    return PeerAuthentication.of(
            config.get(ControlDirectives.SECRET_FILE),
            config.get(ControlDirectives.OPEN),
            config.get(ControlDirectives.DATABASE),
            config.get(ControlDirectives.BIND))
        .prepareTls();
  }

  /** Returns the value of a mandatory directive, or throws if it is not set. */
  static <T> T required(ConfigSet config, Directive<T> directive) throws ConfigException {
    if (config.isDefault(directive)) {
      throw new ConfigException("'" + directive.name() + "' is required");
    }
    return config.get(directive);
  }
}
