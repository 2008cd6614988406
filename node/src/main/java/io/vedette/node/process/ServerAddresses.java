package io.vedette.node.process;

import io.vedette.node.engine.socket.ShardPort;
import io.vedette.node.engine.socket.UnixSocket;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.transport.BindAddress;
import io.vedette.transport.tls.TlsDirectives;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Binds a server's listening addresses at startup and after each CONFIG SET of {@code bind} or
 * {@code port}.
 */
public final class ServerAddresses {
  private ServerAddresses() {}

  public static void open(ConfigSet config, ShardPort port) throws IOException {
    String socket = config.get(ServerDirectives.UNIXSOCKET);
    boolean tcp =
        (config.get(ServerDirectives.PORT) != 0 || config.get(TlsDirectives.PORT) != 0)
            && !config.get(ServerDirectives.BIND).isEmpty();
    if (!tcp && socket.isEmpty()) {
      throw new IOException(
          "no address to listen on: port is 0 or bind is empty, and unixsocket is not set");
    }
    listen(config, port);
    if (!socket.isEmpty()) {
      port.listen(
          new UnixSocket(
              Path.of(socket),
              config.get(ServerDirectives.UNIXSOCKETPERM),
              config.get(ServerDirectives.UNIXSOCKETGROUP)));
    }
    for (Directive<Integer> number : List.of(ServerDirectives.PORT, TlsDirectives.PORT)) {
      config.onApply(
          List.of(number),
          () -> change(config, port, "Unable to listen on this port. Check server logs."));
    }
    config.onApply(
        List.of(ServerDirectives.BIND),
        () -> change(config, port, "Failed to bind to specified addresses."));
  }

  private static void listen(ConfigSet config, ShardPort port) throws IOException {
    List<BindAddress> addresses = BindAddress.parse(config.get(ServerDirectives.BIND));
    port.listen(addresses, config.get(ServerDirectives.PORT));
    port.listenForTls(addresses, config.get(TlsDirectives.PORT));
  }

  private static void change(ConfigSet config, ShardPort port, String failure)
      throws InvalidValueException {
    try {
      listen(config, port);
    } catch (IOException e) {
      LoggerFactory.getLogger("Server").warn("{}", e.getMessage());
      throw new InvalidValueException(failure);
    }
  }
}
