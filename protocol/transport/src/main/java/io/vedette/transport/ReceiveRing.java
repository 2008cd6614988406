package io.vedette.transport;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringBufferRingConfig;
import io.netty.channel.uring.IoUringChannelOption;
import io.netty.channel.uring.IoUringFixedBufferRingAllocator;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringIoHandlerConfig;
import java.util.Map;

/**
 * An io_uring buffer ring that the kernel fills for all sockets of an event loop, so that incoming
 * data needs no separate poll or receive call. If the kernel does not support buffer rings, sockets
 * are read in the usual way.
 */
final class ReceiveRing {
  private static final short GROUP = 0;
  private static final int BUFFER_BYTES = 16 * 1024;

  /** At first; more are added when so much arrives at once that they do not suffice. */
  private static final int BUFFERS = 16;

  private static final short MAX_BUFFERS = 256;

  private ReceiveRing() {}

  static boolean isAvailable() {
    return IoUring.isRegisterBufferRingSupported() && IoUring.isRecvMultishotEnabled();
  }

  /** Event loops that have such buffers. */
  static IoHandlerFactory handlers() {
    IoUringIoHandlerConfig config = new IoUringIoHandlerConfig();
    if (isAvailable()) {
      config.setBufferRingConfig(
          IoUringBufferRingConfig.builder()
              .bufferGroupId(GROUP)
              .bufferRingSize(MAX_BUFFERS)
              .batchSize(BUFFERS)
              .allocator(new IoUringFixedBufferRingAllocator(BUFFER_BYTES))
              .build());
    }
    IoHandlerFactory sockets = IoUringIoHandler.newFactory(config);
    // A turn takes at least all that can have been waiting in the ring when it began.
    return loop ->
        new FairIoHandler(
            sockets.newHandler(loop), MAX_BUFFERS * BUFFER_BYTES, EventLoopThreads.tasks(loop));
  }

  /** What has a channel on such a loop use them. */
  static Map<ChannelOption<Short>, Short> options() {
    return isAvailable() ? Map.of(IoUringChannelOption.IO_URING_BUFFER_GROUP_ID, GROUP) : Map.of();
  }

  /** The same for a channel that no bootstrap made. */
  static void use(ChannelConfig config) {
    options().forEach(config::setOption);
  }
}
