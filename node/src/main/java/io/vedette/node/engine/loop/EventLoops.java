package io.vedette.node.engine.loop;

import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.vedette.transport.CpuList;
import io.vedette.transport.Dialer;
import io.vedette.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The event loops of a process. They start before the actor system; {@code LoopDispatchers} later
 * runs actors on them.
 */
public final class EventLoops {
  private final Transport transport;
  private final IoEventLoopGroup group;
  private final List<EventLoop> loops = new ArrayList<>();
  private final List<Dialer> dialers = new ArrayList<>();
  private final List<LoopTicker> tickers = new ArrayList<>();

  /** Starts the given number of loops on the given processors, if possible with that transport. */
  public EventLoops(Transport preferred, int count, CpuList processors) {
    this(preferred.startEventLoops(count, "loop", processors), count);
  }

  /** Takes over loops that have been started. */
  public EventLoops(Transport.Loops started, int count) {
    this.transport = started.transport();
    this.group = started.group();
    for (int i = 0; i < count; i++) {
      loops.add(group.next());
      dialers.add(new Dialer(transport, loops.get(i)));
      tickers.add(new LoopTicker(loops.get(i)));
    }
  }

  public Transport transport() {
    return transport;
  }

  public int count() {
    return loops.size();
  }

  public EventLoop loop(int index) {
    return loops.get(index);
  }

  /** Returns the dialer for outgoing connections on loop {@code index}. */
  public Dialer dialer(int index) {
    return dialers.get(index);
  }

  public LoopTicker ticker(int index) {
    return tickers.get(index);
  }

  public List<EventLoop> all() {
    return List.copyOf(loops);
  }

  /** Runs a task on loop {@code index}: at once if that is the calling thread. */
  public Executor executor(int index) {
    EventLoop loop = loops.get(index);
    return task -> {
      if (loop.inEventLoop()) {
        task.run();
      } else {
        loop.execute(task);
      }
    };
  }

  /** Returns the {@link #executor} of each loop. */
  public List<Executor> executors() {
    return IntStream.range(0, count()).mapToObj(this::executor).toList();
  }

  /** Runs a task on loop {@code index} after a delay, unless the loop has stopped by then. */
  public void later(int index, long delayMs, Runnable task) {
    loops.get(index).schedule(task, delayMs, TimeUnit.MILLISECONDS);
  }

  /** Stops the loops, waiting up to the timeout for pending tasks. */
  public void shutDown(long timeoutMs) {
    group.shutdownGracefully(0, timeoutMs, TimeUnit.MILLISECONDS).awaitUninterruptibly(timeoutMs);
  }
}
