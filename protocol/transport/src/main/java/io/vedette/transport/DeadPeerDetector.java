package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.channel.uring.IoUringSocketChannel;
import io.netty.channel.uring.IoUringTcpInfo;
import io.netty.util.concurrent.ScheduledFuture;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.PeriodicTask;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection whose peer has stopped acknowledging TCP segments, so that its owner
 * reconnects. Otherwise TCP retransmits with exponential backoff and can take up to two minutes to
 * notice that a network partition has healed.
 */
final class DeadPeerDetector implements Runnable {

  /** The acknowledgment timeout, which allows about four TCP transmission attempts. */
  private static final int CUT_MS = 2_000;

  private final Channel channel;
  private final TcpAckTimeout ackTimeout = new TcpAckTimeout(MonotonicClock.nowMs());
  private final EpollTcpInfo epoll = new EpollTcpInfo();
  private final IoUringTcpInfo uring = new IoUringTcpInfo();

  private DeadPeerDetector(Channel channel) {
    this.channel = channel;
  }

  /** Monitors a connection until it closes. Has an effect only with epoll and io_uring. */
  static void monitor(Channel channel) {
    if (channel instanceof EpollSocketChannel || channel instanceof IoUringSocketChannel) {
      ScheduledFuture<?> checkTask =
          channel
              .eventLoop()
              .scheduleWithFixedDelay(
                  new PeriodicTask("connection liveness check", new DeadPeerDetector(channel)),
                  TcpAckTimeout.CHECK_INTERVAL_MS,
                  TcpAckTimeout.CHECK_INTERVAL_MS,
                  TimeUnit.MILLISECONDS);
      channel.closeFuture().addListener(closed -> checkTask.cancel(false));
    }
  }

  @Override
  public void run() {
    if (channel.isActive() && silentMs() >= CUT_MS) {
      LoggerFactory.getLogger("Server")
          .warn(
              "Closing the connection to {}: no TCP acknowledgment for {} ms",
              channel.remoteAddress(),
              CUT_MS);
      // Reset the connection, because pending data cannot be delivered anyway.
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
      channel.close();
    }
  }

  private long silentMs() {
    if (channel instanceof IoUringSocketChannel socket) {
      socket.tcpInfo(uring);
      return ackTimeout.check(uring.unacked(), uring.lastAckRecv(), MonotonicClock.nowMs());
    }
    ((EpollSocketChannel) channel).tcpInfo(epoll);
    return ackTimeout.check(epoll.unacked(), epoll.lastAckRecv(), MonotonicClock.nowMs());
  }
}
