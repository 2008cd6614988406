package io.vedette.transport.tls;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Limits the time that an event loop spends on TLS handshakes in each iteration. Creating the TLS
 * handler and each handshake step cost time on the loop, even though signing runs elsewhere.
 * Without a limit, a burst of new clients would delay those that are already connected.
 *
 * <p>This handler creates the TLS handler when the first bytes arrive, and stays in front of it
 * until the handshake completes. Confined to the connection's event loop.
 *
 * @param <H> the type of the TLS handler
 */
final class HandshakeThrottle<H extends ChannelHandler> extends ChannelDuplexHandler {
  /** The time budget for handshakes in one event loop iteration. */
  private static final long MAX_TURN_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final FastThreadLocal<Turns> TURNS =
      new FastThreadLocal<>() {
        @Override
        protected Turns initialValue() {
          return new Turns();
        }
      };

  private final Supplier<H> handlerFactory;
  private final Predicate<H> isDone;
  private final Queue<Object> received = new ArrayDeque<>();
  private ChannelHandlerContext context;

  /** The TLS handler; null until the first read or write. */
  private H encryption;

  /**
   * @param handlerFactory creates the connection's TLS handler
   * @param isDone tests whether the handshake is complete
   */
  HandshakeThrottle(Supplier<H> handlerFactory, Predicate<H> isDone) {
    this.handlerFactory = handlerFactory;
    this.isDone = isDone;
  }

  /** An event loop's queue of connections with pending handshake input. */
  private static final class Turns implements Runnable {
    private final Queue<HandshakeThrottle<?>> waiting = new ArrayDeque<>();

    void add(HandshakeThrottle<?> connection) {
      waiting.add(connection);
      if (waiting.size() == 1) {
        connection.context.executor().execute(this);
      }
    }

    @Override
    public void run() {
      long startedNs = System.nanoTime();
      EventExecutor loop = null;
      while (!waiting.isEmpty() && (loop == null || System.nanoTime() - startedNs < MAX_TURN_NS)) {
        HandshakeThrottle<?> next = waiting.element();
        loop = next.context.executor();
        next.resumeHandshake();
        waiting.remove();
      }
      if (!waiting.isEmpty()) {
        // A scheduled task runs in the next loop iteration; a plain task would run in this one.
        loop.schedule(this, 1, TimeUnit.NANOSECONDS);
      }
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object message) {
    received.add(message);
    if (received.size() == 1) {
      TURNS.get().add(this);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext from) {
    if (received.isEmpty()) {
      from.fireChannelReadComplete();
    }
  }

  private void resumeHandshake() {
    if (context.isRemoved()) {
      return;
    }
    begin();
    pass();
    if (isDone.test(encryption) && !context.isRemoved()) {
      context.pipeline().remove(this);
    }
  }

  private void begin() {
    if (encryption == null) {
      encryption = handlerFactory.get();
      context.pipeline().addAfter(context.name(), null, encryption);
    }
  }

  /** Starts TLS early for a client that is rejected before it has sent anything. */
  @Override
  public void write(ChannelHandlerContext from, Object message, ChannelPromise promise) {
    if (encryption == null) {
      begin();
      from.pipeline().writeAndFlush(message, promise);
    } else {
      from.write(message, promise);
    }
  }

  private void pass() {
    boolean some = !received.isEmpty();
    for (Object message = received.poll(); message != null; message = received.poll()) {
      context.fireChannelRead(message);
    }
    if (some) {
      context.fireChannelReadComplete();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext from, Object event) {
    pass();
    from.fireUserEventTriggered(event);
  }

  @Override
  public void channelInactive(ChannelHandlerContext from) {
    pass();
    from.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext from) {
    pass();
  }
}
