package io.vedette.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.uring.AbstractIoUringBufferRingAllocator;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringBufferRingConfig;
import io.netty.channel.uring.IoUringChannelOption;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringIoHandlerConfig;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.Map;

/**
 * An io_uring buffer ring that the kernel fills for all sockets of an event loop, so that incoming
 * data needs no separate poll or receive call. If the kernel does not support buffer rings, sockets
 * are read in the usual way.
 */
final class ReceiveRing {
  private static final short GROUP = 0;
  private static final int BUFFER_BYTES = 16 * 1024;

  /** The initial number of buffers. The ring grows when they run out. */
  private static final int BUFFERS = 16;

  private static final short MAX_BUFFERS = 256;

  /**
   * A socket can fill the whole ring before a pause takes effect, so the ring shrinks while clients
   * wait for memory.
   */
  private static final class Allocator extends AbstractIoUringBufferRingAllocator {
    private static final int SMALL_BUFFER_BYTES = 1024;

    Allocator() {
      super(ByteBufAllocator.DEFAULT, false);
    }

    @Override
    protected int nextBufferSize() {
      return MemoryLedger.ofProcess().lacksInputMemory() ? SMALL_BUFFER_BYTES : BUFFER_BYTES;
    }
  }

  private ReceiveRing() {}

  static boolean isAvailable() {
    return IoUring.isRegisterBufferRingSupported() && IoUring.isRecvMultishotEnabled();
  }

  /** Returns the handler factory for event loops with a buffer ring. */
  static IoHandlerFactory handlers() {
    IoUringIoHandlerConfig config = new IoUringIoHandlerConfig();
    if (isAvailable()) {
      config.setBufferRingConfig(
          IoUringBufferRingConfig.builder()
              .bufferGroupId(GROUP)
              .bufferRingSize(MAX_BUFFERS)
              .batchSize(BUFFERS)
              .allocator(new Allocator())
              .build());
    }
    IoHandlerFactory sockets = IoUringIoHandler.newFactory(config);
    // Let each iteration consume at least one full ring before it runs tasks.
    return loop ->
        new FairIoHandler(
            sockets.newHandler(loop), MAX_BUFFERS * BUFFER_BYTES, EventLoopThreads.tasks(loop));
  }

  /** Returns the channel options that enable the ring. */
  static Map<ChannelOption<Short>, Short> options() {
    return isAvailable() ? Map.of(IoUringChannelOption.IO_URING_BUFFER_GROUP_ID, GROUP) : Map.of();
  }

  /** Enables the ring for a channel that was created without a bootstrap. */
  static void use(ChannelConfig config) {
    options().forEach(config::setOption);
  }
}
