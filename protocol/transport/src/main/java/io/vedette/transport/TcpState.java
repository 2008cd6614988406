package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;

/**
 * Asks the kernel for the state of a connection, which is ahead of the events that the event loop
 * has handled. It compares class names, because an application that embeds Vedette may lack the
 * classes of native transports.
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
    return switch (channel.getClass().getName()) {
      case IO_URING_SOCKET -> ((IoUringSocketChannel) channel).tcpInfo().state();
      case EPOLL_SOCKET -> ((EpollSocketChannel) channel).tcpInfo().state();
      default -> ESTABLISHED;
    };
  }

  /**
   * Whether the peer has accepted data in the last milliseconds. A full socket takes further writes
   * only after megabytes have left it, so a slow reader would look stopped. Always false under NIO.
   */
  static boolean hasSentWithin(Channel channel, long durationMs) {
    return channel.isActive()
        && switch (channel.getClass().getName()) {
          case IO_URING_SOCKET ->
              ((IoUringSocketChannel) channel).tcpInfo().lastDataSent() < durationMs;
          case EPOLL_SOCKET -> ((EpollSocketChannel) channel).tcpInfo().lastDataSent() < durationMs;
          default -> false;
        };
  }
}
