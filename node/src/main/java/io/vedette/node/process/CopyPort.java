package io.vedette.node.process;

import io.vedette.control.wire.ControlDirectives;
import io.vedette.node.engine.socket.ShardPort;
import io.vedette.transport.BindAddress;
import io.vedette.transport.PortProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.Future;

/** The client port of a shard copy in a cluster. It is closed while the shard does not exist. */
final class CopyPort implements HostedCopy.Port {
  private final ShardCopyLauncher.Host host;
  private final String shard;
  private final int number;
  private ShardPort port;
  private Future<Void> firstBinding;

  CopyPort(ShardCopyLauncher.Host host, String shard, int number) {
    this.host = host;
    this.shard = shard;
    this.number = number;
  }

  /**
   * Checks that no other process listens on the port, so that a conflict is found before the copy
   * is created.
   */
  void check() throws IOException {
    BindAddress.openAll(
        addresses(), address -> PortProbe.requireFree(InetAddress.getByName(address), number));
  }

  /** Starts to bind the port for the first time. {@link #awaitOpen} waits for the result. */
  void begin(ShardPort listener) {
    port = listener;
    firstBinding = port.startListening(addresses(), number);
  }

  private List<BindAddress> addresses() {
    return BindAddress.parse(host.config().get(ControlDirectives.BIND));
  }

  @Override
  public void awaitOpen() throws IOException {
    ShardPort.await(firstBinding);
  }

  @Override
  public void open() throws IOException {
    port.listen(addresses(), number);
    host.memory().joined();
    host.web().onShardRestored(shard);
  }

  @Override
  public void close() {
    port.close();
    host.memory().left();
    host.web().onShardRemoved(shard);
  }
}
