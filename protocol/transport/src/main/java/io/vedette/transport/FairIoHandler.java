package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.uring.IoUringIoEvent;
import io.netty.channel.uring.IoUringIoHandle;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Prevents heavy input from starving the tasks of an io_uring event loop. Netty's handler keeps
 * receiving as long as data arrives, up to hundreds of megabytes, and meanwhile the loop executes
 * no commands and answers no health checks. Confined to the loop's thread.
 */
final class FairIoHandler implements IoHandler {
  /** IORING_CQE_F_BUFFER and IORING_CQE_F_MORE: a multishot receive has filled a buffer. */
  private static final int MULTISHOT_BUFFER_FLAGS = 0b11;

  private static final byte IORING_OP_RECV = 27;
  private static final int ECANCELED = -125;
  private static final int ENOBUFS = -105;

  private static final int MAX_CLOSE_POLLS = 100;
  private static final long CLOSE_PAUSE_NS = 1_000_000;

  private final Set<Channel> channels = new HashSet<>();
  private final IoHandler sockets;
  private final int turnBytes;
  private final Runnable tasks;
  private int receivedBytes;

  /**
   * @param turnBytes how much input to receive before running tasks
   * @param tasks runs the loop's pending tasks
   */
  FairIoHandler(IoHandler sockets, int turnBytes, Runnable tasks) {
    this.sockets = sockets;
    this.turnBytes = turnBytes;
    this.tasks = tasks;
  }

  @Override
  public int run(IoHandlerContext context) {
    receivedBytes = 0;
    return sockets.run(context);
  }

  @Override
  public IoRegistration register(IoHandle socket) throws Exception {
    return sockets.register(new Counted(socket));
  }

  /**
   * Counts received bytes, and runs the pending tasks when enough have arrived. Netty has finished
   * with the completion at this point, so it is safe to run any task.
   */
  private void received(int bytes) {
    receivedBytes += bytes;
    if (receivedBytes >= turnBytes) {
      receivedBytes = 0;
      tasks.run();
    }
  }

  @Override
  public void initialize() {
    sockets.initialize();
  }

  /**
   * Closes the sockets before Netty does. A socket closes only after its receive is canceled. Netty
   * queues that close behind all other pending operations, and may destroy the ring first.
   */
  @Override
  public void prepareToDestroy() {
    for (int poll = 0;
        poll < MAX_CLOSE_POLLS && channels.stream().anyMatch(Channel::isOpen);
        poll++) {
      LockSupport.parkNanos(poll == 0 ? 0 : CLOSE_PAUSE_NS);
      List.copyOf(channels).forEach(it -> it.unsafe().close(it.unsafe().voidPromise()));
      sockets.run(new NonBlocking());
    }
    sockets.prepareToDestroy();
  }

  @Override
  public void destroy() {
    sockets.destroy();
  }

  @Override
  public void wakeup() {
    sockets.wakeup();
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> type) {
    return sockets.isCompatible(type);
  }

  private static final class NonBlocking implements IoHandlerContext {
    @Override
    public boolean canBlock() {
      return false;
    }

    @Override
    public long delayNanos(long nowNs) {
      return 0;
    }

    @Override
    public long deadlineNanos() {
      return -1;
    }
  }

  private final class Counted implements IoUringIoHandle {
    private final IoHandle socket;

    Counted(IoHandle socket) {
      this.socket = socket;
    }

    @Override
    public void handle(IoRegistration registration, IoEvent event) {
      IoUringIoEvent completion = (IoUringIoEvent) event;
      if (completion.res() == ECANCELED
          && completion.opcode() == IORING_OP_RECV
          && socket instanceof Channel.Unsafe unsafe) {
        onReceiveCanceled(unsafe.voidPromise().channel(), registration, event);
        return;
      }
      if (completion.res() == ENOBUFS
          && completion.opcode() == IORING_OP_RECV
          && socket instanceof Channel.Unsafe unsafe
          && awaitsCancellation(unsafe.voidPromise().channel())) {
        // The ring ran empty before the cancellation arrived. Netty would receive again, so
        // neither backpressure nor the bypass would take effect while input is heavy.
        onReceiveCanceled(
            unsafe.voidPromise().channel(),
            registration,
            new IoUringIoEvent(
                ECANCELED, completion.flags(), IORING_OP_RECV, completion.userData()));
        return;
      }
      int bytes =
          (completion.flags() & MULTISHOT_BUFFER_FLAGS) == MULTISHOT_BUFFER_FLAGS
              ? completion.res()
              : 0;
      socket.handle(registration, event);
      if (bytes > 0) {
        received(bytes);
      }
    }

    private static boolean awaitsCancellation(Channel channel) {
      return !channel.config().isAutoRead() || ReceiveBuffers.isLeavingRing(channel);
    }

    private void onReceiveCanceled(Channel channel, IoRegistration registration, IoEvent event) {
      ReceiveBuffers.onReceiveCanceled(channel);
      socket.handle(registration, event);
      // Resume reading. Netty forgets that reading was turned on again if data arrives before the
      // cancellation.
      if (channel.isActive() && channel.config().isAutoRead()) {
        channel.read();
      }
    }

    @Override
    public void registered() {
      if (socket instanceof Channel.Unsafe unsafe) {
        channels.add(unsafe.voidPromise().channel());
      }
      socket.registered();
    }

    @Override
    public void unregistered() {
      if (socket instanceof Channel.Unsafe unsafe) {
        channels.remove(unsafe.voidPromise().channel());
      }
      socket.unregistered();
    }

    @Override
    public void close() {
      try {
        socket.close();
      } catch (Exception e) {
        throw new IllegalStateException("cannot close a socket", e);
      }
    }
  }
}
