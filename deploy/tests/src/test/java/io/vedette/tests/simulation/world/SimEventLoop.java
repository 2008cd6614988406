package io.vedette.tests.simulation.world;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.Ticker;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Presents the event loop of a simulated process to Netty, until the process stops. */
public final class SimEventLoop extends AbstractScheduledEventExecutor implements EventLoop {
  /** A real event loop polls its sockets before it runs a timer, even one without a delay. */
  private static final long MIN_TIMER_US = 20;

  private final SimProcess process;
  private final MockTicker clock = Ticker.newMockTicker();
  private final int socketBytes;
  private final WriteBufferWaterMark waterMark;

  /**
   * Draws the socket buffer size and the water marks of this process, each from 1 to 8 times the
   * given size.
   */
  public SimEventLoop(SimProcess process, int minBufferBytes) {
    SplittableRandom random = process.scheduler().random();
    int highBytes = minBufferBytes << random.nextInt(4);
    this.process = process;
    this.socketBytes = minBufferBytes << random.nextInt(4);
    this.waterMark = new WriteBufferWaterMark(highBytes / 4, highBytes);
  }

  public SimProcess process() {
    return process;
  }

  int socketBytes() {
    return socketBytes;
  }

  WriteBufferWaterMark waterMark() {
    return waterMark;
  }

  /** Fails the simulation with an exception that Netty or a handler would only log. */
  void fail(Throwable cause) {
    process
        .scheduler()
        .after(
            0,
            () -> {
              throw new IllegalStateException(
                  "The event loop of " + process.host() + " failed", cause);
            });
  }

  @Override
  public void execute(Runnable task) {
    process.execute(task);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    long delayUs = Math.max(MIN_TIMER_US, unit.toMicros(delay));
    process.schedule(delayUs, this::runDueTimer);
    return super.schedule(task, delayUs, TimeUnit.MICROSECONDS);
  }

  private void runDueTimer() {
    Runnable timer = pollScheduledTask();
    if (timer instanceof Future<?> result) {
      timer.run();
      if (!result.isSuccess()) {
        fail(result.cause());
      }
    }
  }

  @Override
  public Ticker ticker() {
    clock.advance(process.monotonicNs() - clock.nanoTime(), TimeUnit.NANOSECONDS);
    return clock;
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return true;
  }

  @Override
  public EventLoopGroup parent() {
    return this;
  }

  @Override
  public EventLoop next() {
    return this;
  }

  @Override
  public ChannelFuture register(Channel channel) {
    return register(new DefaultChannelPromise(channel, this));
  }

  @Override
  public ChannelFuture register(ChannelPromise promise) {
    promise.channel().unsafe().register(this, promise);
    return promise;
  }

  @Deprecated
  @Override
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    return register(promise);
  }

  // ---- the loop stops only with its process

  @Override
  public boolean isShuttingDown() {
    return false;
  }

  @Override
  public boolean isShutdown() {
    return false;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }

  @Override
  public Future<?> terminationFuture() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }

  @Deprecated
  @Override
  public void shutdown() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException();
  }
}
