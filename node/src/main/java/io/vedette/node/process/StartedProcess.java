package io.vedette.node.process;

import io.vedette.control.MembershipAdapter;
import io.vedette.node.proxy.socket.ProxyPort;
import java.util.Optional;

/**
 * The parts of a running process.
 *
 * @param host present in a server or node
 * @param proxy present in a proxy, and in a node with {@code proxy-port}
 * @param membership present in a node or proxy
 */
public record StartedProcess(
    Optional<ShardCopyLauncher.Host> host,
    Optional<ProxyPort> proxy,
    Optional<MembershipAdapter> membership) {
  public boolean isShuttingDown() {
    return host.filter(it -> it.gracefulShutdown().isInProgress()).isPresent()
        || proxy.filter(ProxyPort::isShuttingDown).isPresent();
  }
}
