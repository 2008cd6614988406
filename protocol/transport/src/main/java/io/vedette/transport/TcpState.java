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
  private static final int CLOSE = 7;

  private static final String IO_URING_SOCKET = "io.netty.channel.uring.IoUringSocketChannel";
  private static final String EPOLL_SOCKET = "io.netty.channel.epoll.EpollSocketChannel";

  private TcpState() {}

  /** Whether the peer has closed or reset an open channel. Always false under NIO. */
  static boolean isClosedByPeer(Channel channel) {
    return stateOf(channel) != ESTABLISHED;
  }

  /** Whether the peer has reset an open channel. Always false under NIO. */
  static boolean isReset(Channel channel) {
    return stateOf(channel) == CLOSE;
  }

  private static int stateOf(Channel channel) {
    if (channel instanceof IoUringSocketChannel socket) {
      return socket.tcpInfo().state();
    }
    return channel instanceof EpollSocketChannel socket ? socket.tcpInfo().state() : ESTABLISHED;
  }

  /**
   * Whether the peer has accepted data in the last milliseconds. A full socket takes further writes
   * only after megabytes have left it, so a slow reader would look stopped. Always false under NIO.
   */
  static boolean hasSentWithin(Channel channel, long durationMs) {
    // Compares names, because an embedded server may lack the classes of native transports.
    return channel.isActive()
        && switch (channel.getClass().getName()) {
          case IO_URING_SOCKET ->
              ((IoUringSocketChannel) channel).tcpInfo().lastDataSent() < durationMs;
          case EPOLL_SOCKET -> ((EpollSocketChannel) channel).tcpInfo().lastDataSent() < durationMs;
          default -> false;
        };
  }
}
