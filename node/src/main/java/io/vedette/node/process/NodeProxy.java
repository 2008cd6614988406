package io.vedette.node.process;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.ExternalDirectives;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.copy.DatabaseSettings;
import io.vedette.node.proxy.ProxyGuardian;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.keyspace.ValueDirectives;
import io.vedette.node.subsystem.replication.ReplicationDirectives;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.CpuList;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The proxy embedded in a node process, enabled by {@code proxy-port}. It uses the node's name and
 * derives its settings from the node's configuration at startup.
 *
 * @param port the proxy's port, already open
 */
record NodeProxy(ProxyConfig config, ProxyPort port) {
  private static final int EVENT_LOOPS = 1;

  /** The directives for which CONFIG GET on this proxy returns the node's values. */
  private static final List<String> SHARED =
      List.of(
          "name",
          "database",
          "bind",
          "announce-host",
          "control-port",
          "sentinels",
          "requirepass",
          "masterauth",
          "databases",
          "maxclients",
          "timeout",
          "tcp-backlog",
          "tcp-keepalive",
          "client-query-buffer-limit",
          "proto-max-bulk-len",
          "acl-pubsub-default",
          "acllog-max-len",
          "server_cpulist",
          "proxy-announce-*",
          "proxy-coalesce-requests-us",
          "proxy-protected-mode",
          "proxy-replica-port",
          "proxy-park-*");

  /**
   * Opens the port if one is configured.
   *
   * @throws IOException if it cannot be bound
   */
  static Optional<NodeProxy> open(
      ConfigSet config,
      NodeIdentity node,
      SentinelDirectory sentinels,
      PeerAuthentication admission)
      throws IOException {
    int port = config.get(NodeDirectives.PROXY_PORT);
    if (port == 0) {
      return Optional.empty();
    }
    ProxyConfig proxy =
        new ProxyConfig(
            node.name(),
            node.database(),
            config.get(ControlDirectives.BIND),
            node.host(),
            port,
            config.get(ProxyDirectives.REPLICA_PORT),
            ExternalDirectives.NODE.ofProxy(config),
            node.control(),
            sentinels,
            config.get(LoginDirectives.REQUIREPASS),
            config.get(NodeDirectives.PROXY_PROTECTED_MODE),
            () -> admission.loginPassword(config.get(ReplicationDirectives.MASTERAUTH)),
            admission::isMember,
            config.get(ValueDirectives.DATABASES),
            config.get(LoginDirectives.MAXCLIENTS),
            config.get(ConnectionDirectives.TIMEOUT),
            config.get(ConnectionDirectives.TCP_BACKLOG),
            config.get(ProxyDirectives.PARK_TIMEOUT),
            config.get(ProxyDirectives.PARK_BYTES),
            config.get(ProxyDirectives.ATOMIC),
            config.get(ProxyDirectives.CLOSE_SUBSCRIBERS),
            config.get(ProxyDirectives.COALESCE_US),
            EVENT_LOOPS,
            config.get(CpuList.SERVER_CPULIST),
            node.zone(),
            DatabaseSettings::nameOf);
    Map<String, String> shown = new TreeMap<>(config.matching(SHARED));
    shown.put("port", Integer.toString(port));
    shown.put("io-threads", Integer.toString(EVENT_LOOPS));
    return Optional.of(new NodeProxy(proxy, ProxyGuardian.open(proxy, shown)));
  }
}
