package io.vedette.node.subsystem.server;

import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.stats.StatsSink;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.transport.tls.TlsDirectives;
import java.util.List;

/** Reports a copy's listeners in INFO server. */
final class ListenerInfo {
  private ListenerInfo() {}

  /**
   * Reports one line per listener type.
   *
   * @param port the copy's announced port
   */
  static void report(StatsSink out, ConfigSet config, int port) {
    int encrypted = config.get(TlsDirectives.PORT);
    int plain = port == encrypted ? config.get(ServerDirectives.PORT) : port;
    List<String> addresses = config.get(ServerDirectives.BIND);
    String socket = config.get(ServerDirectives.UNIXSOCKET);
    int index = 0;
    if (plain != 0) {
      out.text("listener" + index++, "name=tcp" + bound(addresses) + ",port=" + plain);
    }
    if (!socket.isEmpty()) {
      out.text("listener" + index++, "name=unix" + bound(List.of(socket)));
    }
    if (encrypted != 0) {
      out.text("listener" + index, "name=tls" + bound(addresses) + ",port=" + encrypted);
    }
  }

  private static String bound(List<String> addresses) {
    StringBuilder text = new StringBuilder();
    addresses.forEach(address -> text.append(",bind=").append(address));
    return text.toString();
  }
}
