package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Enables TCP keepalive shortly after a connection was accepted. A connection for a single request
 * thus saves four system calls. Confined to the event loop.
 */
public final class KeepAliveScheduler {
  static final long DELAY_MS = 100;

  private final Consumer<Channel> enable;
  private final Queue<Channel> accepted = new ArrayDeque<>();

  /**
   * @param seconds supplies the current value of {@code tcp-keepalive}
   */
  public KeepAliveScheduler(Transport transport, IntSupplier seconds) {
    this(connection -> transport.keepAlive(connection, seconds.getAsInt()));
  }

  KeepAliveScheduler(Consumer<Channel> enable) {
    this.enable = enable;
  }

  public void add(Channel connection) {
    if (accepted.isEmpty()) {
      connection.eventLoop().schedule(this::enableAll, DELAY_MS, TimeUnit.MILLISECONDS);
    }
    accepted.add(connection);
  }

  private void enableAll() {
    for (Channel connection; (connection = accepted.poll()) != null; ) {
      try {
        if (connection.isActive()) {
          enable.accept(connection);
        }
      } catch (ChannelException e) {
        connection.pipeline().fireExceptionCaught(e);
      }
    }
  }
}
