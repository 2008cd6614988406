package io.vedette.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import java.util.LinkedHashMap;
import java.util.Map;

/** Manages the connections of an HTTP port. Confined to the port's thread. */
final class WebClients {
  /** Beyond this limit, the connection that has been idle longest is closed. */
  static final int MAX_CONNECTIONS = 64;

  static final int MAX_LINE_BYTES = 4 * 1024;
  static final int MAX_HEADER_BYTES = 8 * 1024;
  static final int MAX_BODY_BYTES = 64 * 1024;
  private static final int CHUNK_BYTES = 8 * 1024;

  private final WebRoutes routes;
  private final WebAuthenticator guard;

  /** The open connections, ordered by the time of their last request. */
  private final Map<WebConnection, Channel> channels = new LinkedHashMap<>();

  WebClients(WebRoutes routes, WebAuthenticator guard) {
    this.routes = routes;
    this.guard = guard;
  }

  /** Sets up the HTTP pipeline of a new connection. */
  void accept(Channel client) {
    client
        .pipeline()
        .addLast(
            new HttpServerCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, CHUNK_BYTES),
            new HttpObjectAggregator(MAX_BODY_BYTES, true),
            new WebConnection(this));
  }

  WebRoutes routes() {
    return routes;
  }

  WebAuthenticator guard() {
    return guard;
  }

  void onOpened(WebConnection client, Channel channel) {
    if (channels.size() >= MAX_CONNECTIONS) {
      channels.entrySet().stream()
          .filter(other -> other.getKey().isWaiting())
          .findFirst()
          .map(Map.Entry::getValue)
          .orElse(channel)
          .close();
    }
    channels.put(client, channel);
  }

  void onResponded(WebConnection client) {
    Channel channel = channels.remove(client);
    if (channel != null) {
      channels.put(client, channel);
    }
  }

  void closed(WebConnection client) {
    channels.remove(client);
  }
}
