package io.vedette.node;

import io.vedette.node.engine.socket.ShardPort;
import io.vedette.node.process.ServerAddresses;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.runtime.config.ConfigSet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Binds a server to its configured port, or to a free port if none is configured. */
final class EphemeralPortBinder {
  /** Another process may take a free port between the check and the bind. */
  private static final int ATTEMPTS = 20;

  private EphemeralPortBinder() {}

  static void open(ConfigSet config, ShardPort port) throws IOException {
    if (config.isExplicitlySet(ServerDirectives.PORT)) {
      ServerAddresses.open(config, port);
      return;
    }
    for (int attempt = 1; ; attempt++) {
      config.put(ServerDirectives.PORT, find(config.get(ServerDirectives.BIND).getFirst()));
      try {
        ServerAddresses.open(config, port);
        return;
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private static int find(String host) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(host))) {
      return socket.getLocalPort();
    }
  }
}
