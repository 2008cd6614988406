package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.util.ReferenceCountUtil;
import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.MemberFaults;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The traffic of one connection that waits because its member is isolated or delayed. As with TCP,
 * it arrives late but complete and in order, unless the connection closes first. Confined to the
 * channel's event loop.
 */
final class HeldTraffic {
  /** More input is lost, and the connection closes after the isolation, as after a TCP timeout. */
  static final int MAX_INPUT_BYTES = 32 << 20;

  /**
   * @param onDiscard runs in place of {@code send} if the connection has closed
   */
  private record Output(long sinceNs, Runnable send, Runnable onDiscard) {}

  private final ChannelHandlerContext context;
  private final EmbeddedContext member;
  private final MemberFaults faults;
  private final Runnable listener = this::releaseSoon;

  /** Buffers and events. */
  private final Queue<Object> input = new ArrayDeque<>();

  private final Queue<Output> output = new ArrayDeque<>();

  /** The messages of {@link #output}, which count toward the channel's backpressure. */
  private final PendingWriteQueue writes;

  private long inputBytes;
  private boolean isClosing;

  /** The next call of {@link #release}; null if none is scheduled. */
  private Future<?> timer;

  HeldTraffic(ChannelHandlerContext context, EmbeddedContext member) {
    this.context = context;
    this.member = member;
    this.faults = member.faults();
    this.writes = new PendingWriteQueue(context);
    faults.addListener(listener);
  }

  boolean blocksInput() {
    return isClosing || !input.isEmpty();
  }

  boolean hasOutput() {
    return !output.isEmpty();
  }

  void read(ByteBuf bytes) {
    int length = bytes.readableBytes();
    inputBytes += length;
    if (inputBytes > MAX_INPUT_BYTES && !isClosing) {
      close(context.newPromise());
    }
    if (!isClosing) {
      // The next read can use the same memory: see ReceiveBuffers.
      input.add(context.alloc().directBuffer(length).writeBytes(bytes));
      schedule();
    }
    bytes.release();
  }

  void event(Object event) {
    if (!isClosing) {
      input.add(event);
      schedule();
    }
  }

  void write(Object message, ChannelPromise promise) {
    hold(writes::removeAndWrite, () -> {});
    writes.add(message, promise);
  }

  void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
    hold(
        () -> context.connect(remote, local, promise),
        () -> promise.tryFailure(new ClosedChannelException()));
  }

  /** The peer sees the close late, but the member reads nothing more. */
  void close(ChannelPromise promise) {
    isClosing = true;
    discardInput();
    hold(() -> context.flush().close(promise), () -> context.close(promise));
  }

  private void hold(Runnable send, Runnable onDiscard) {
    output.add(new Output(System.nanoTime(), send, onDiscard));
    schedule();
  }

  private void schedule() {
    if (timer == null && !faults.isIsolated() && (hasOutput() || !input.isEmpty())) {
      long waitNs = input.isEmpty() ? remainingNs(output.element()) : 0;
      timer = context.executor().schedule(this::release, waitNs, TimeUnit.NANOSECONDS);
    }
  }

  private long remainingNs(Output next) {
    return next.sinceNs + faults.delayNs() - System.nanoTime();
  }

  private void releaseSoon() {
    try {
      context.executor().execute(this::release);
    } catch (RejectedExecutionException _) {
      // The event loop has stopped, and has closed the connection.
    }
  }

  private void release() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
    if (member.isHalted()) {
      discard();
      return;
    }
    while (!faults.isIsolated() && hasOutput() && remainingNs(output.element()) <= 0) {
      output.remove().send.run();
    }
    context.flush();
    while (!faults.isIsolated() && !input.isEmpty()) {
      Object next = input.remove();
      if (next instanceof ByteBuf bytes) {
        inputBytes -= bytes.readableBytes();
        context.fireChannelRead(bytes).fireChannelReadComplete();
      } else {
        context.fireUserEventTriggered(next);
      }
    }
    schedule();
  }

  /** Frees all traffic, because the connection has closed or the member has halted. */
  void discard() {
    faults.removeListener(listener);
    isClosing = true;
    discardInput();
    while (hasOutput()) {
      output.remove().onDiscard.run();
    }
    writes.removeAndFailAll(new ClosedChannelException());
  }

  private void discardInput() {
    input.forEach(ReferenceCountUtil::release);
    input.clear();
  }
}
