package io.vedette.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.concurrent.Future;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;

/**
 * Holds back the input of an accepted TLS connection until a {@link HandshakeQueue} gives it a
 * turn. It creates the TLS handler, and stays in front of it until the handshake completes.
 * Confined to the connection's event loop.
 *
 * <p>The timeout counts only the time spent waiting for the client. It starts with the first read
 * or write, because some connection pools connect long before they begin the handshake.
 *
 * @param <H> the type of the TLS handler
 */
final class HandshakeThrottle<H extends ChannelHandler> extends ChannelDuplexHandler {
  static final long TIMEOUT_SECONDS = 10;

  /** Twice the size of the largest TLS record. */
  static final int MAX_HELLO_BYTES = 32 * 1024;

  /** An event loop's queues. The cluster's own connections do not wait behind those of clients. */
  record Queues(HandshakeQueue clients, HandshakeQueue cluster) {}

  private final Queues queues;
  private final Function<Executor, H> handlerFactory;
  private final Predicate<H> isDone;
  private final Runnable step = this::runStep;
  private final Queue<ByteBuf> received = new ArrayDeque<>();
  private ChannelHandlerContext context;
  private HandshakeQueue queue;
  private int signerTasks;

  /** Whether the end of input is held back. It would make the TLS handler drop undecoded bytes. */
  private boolean hasInputEnded;

  /** The input before the first turn, copied to free the receive buffers; null after that turn. */
  private ByteBuf hello = Unpooled.buffer(0);

  /** The TLS handler; null until the first turn or write. */
  private H encryption;

  /** Null unless the handshake waits for the client. */
  private Future<?> timeout;

  private long timeoutStartNs;
  private long remainingNs = TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);

  /**
   * @param handlerFactory creates the TLS handler, given the executor for its delegated tasks
   * @param isDone tests whether the handshake is complete
   */
  HandshakeThrottle(Queues queues, Function<Executor, H> handlerFactory, Predicate<H> isDone) {
    this.queues = queues;
    this.queue = queues.clients();
    this.handlerFactory = handlerFactory;
    this.isDone = isDone;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (hello == null) {
      received.add(bytes);
      queue.addLaterStep(step);
    } else {
      appendToHello(bytes);
      bytes.release();
    }
    updateTimeout();
  }

  private void appendToHello(ByteBuf bytes) {
    if (hello.readableBytes() + bytes.readableBytes() > MAX_HELLO_BYTES) {
      fail(new SSLException("the client sent too much data before the handshake"));
      return;
    }
    hello.writeBytes(bytes);
    if (!queue.contains(step) && !ClientHello.isPartial(hello)) {
      queue = ClientHello.isFromCluster(hello) ? queues.cluster() : queues.clients();
      queue.addFirstStep(step);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext from) {
    if (hello == null && received.isEmpty()) {
      from.fireChannelReadComplete();
    }
  }

  private void runStep() {
    if (hello != null) {
      try {
        addEncryption();
      } catch (RuntimeException | Error e) {
        fail(e);
        return;
      }
      received.add(hello);
      hello = null;
    }
    forwardInput();
    onProgress();
  }

  private void addEncryption() {
    if (encryption == null) {
      encryption = handlerFactory.apply(this::delegate);
      context.pipeline().addAfter(context.name(), null, encryption);
    }
  }

  private void delegate(Runnable task) {
    signerTasks++;
    queue.delegate(
        task,
        () -> {
          signerTasks--;
          onProgress();
        });
  }

  private void onProgress() {
    if (context.isRemoved()) {
      return;
    }
    if (isDone.test(encryption)) {
      context.pipeline().remove(this);
      if (hasInputEnded) {
        context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
      }
    } else if (hasInputEnded && !isWaitingForServer()) {
      context.close();
    } else {
      updateTimeout();
    }
  }

  private boolean isWaitingForServer() {
    return signerTasks > 0 || queue.contains(step);
  }

  private void updateTimeout() {
    if (context.isRemoved() || isWaitingForServer()) {
      pauseTimeout();
    } else if (timeout == null) {
      timeoutStartNs = context.executor().ticker().nanoTime();
      timeout = context.executor().schedule(this::onTimeout, remainingNs, TimeUnit.NANOSECONDS);
    }
  }

  private void pauseTimeout() {
    if (timeout != null) {
      timeout.cancel(false);
      timeout = null;
      remainingNs -= context.executor().ticker().nanoTime() - timeoutStartNs;
    }
  }

  private void onTimeout() {
    if (encryption == null || !isDone.test(encryption)) {
      fail(
          new SSLException(
              "the client did not complete the handshake in " + TIMEOUT_SECONDS + " s"));
    }
  }

  private void fail(Throwable cause) {
    context.fireExceptionCaught(cause);
    context.close();
  }

  /** Starts TLS early for a client that is rejected before its first turn. */
  @Override
  public void write(ChannelHandlerContext from, Object message, ChannelPromise promise) {
    if (encryption == null) {
      addEncryption();
      updateTimeout();
      from.pipeline().writeAndFlush(message, promise);
    } else {
      from.write(message, promise);
    }
  }

  private void forwardInput() {
    boolean hasInput = !received.isEmpty();
    for (ByteBuf bytes = received.poll(); bytes != null; bytes = received.poll()) {
      context.fireChannelRead(bytes);
    }
    if (hasInput) {
      context.fireChannelReadComplete();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext from, Object event) {
    if (event != ChannelInputShutdownEvent.INSTANCE) {
      from.fireUserEventTriggered(event);
    } else if (hello != null) {
      // The client cannot complete the handshake any more, so a signature would be wasted.
      queue.remove(step);
      from.close();
    } else {
      hasInputEnded = true;
      onProgress();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext from) {
    queue.remove(step);
    forwardInput();
    from.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext from) {
    queue.remove(step);
    pauseTimeout();
    if (hello != null) {
      hello.release();
    }
    forwardInput();
  }
}
