package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;

/**
 * Asks the kernel for the state of a connection, which is ahead of the events that the event loop
 * has handled.
 */
final class TcpState {
  private static final int ESTABLISHED = 1;

  private TcpState() {}

  /** Whether the peer has closed or reset an open channel. Always false under NIO. */
  static boolean isClosedByPeer(Channel channel) {
    if (channel instanceof IoUringSocketChannel socket) {
      return socket.tcpInfo().state() != ESTABLISHED;
    }
    return channel instanceof EpollSocketChannel socket && socket.tcpInfo().state() != ESTABLISHED;
  }
}
