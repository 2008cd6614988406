package io.vedette.transport;

import io.netty.resolver.AbstractAddressResolver;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.vedette.runtime.MonotonicClock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves host names without blocking the event loops. The system resolver can block for many
 * seconds if no name server responds, so lookups run on dedicated threads. Meanwhile, {@link
 * DnsCacheEntry} determines which address the event loops use. Thread-safe.
 */
final class HostResolver extends AddressResolverGroup<InetSocketAddress> {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private static final int IDLE_SECONDS = 5;

  private static final HostResolver OF_PROCESS =
      new HostResolver(InetAddress::getByName, newThreads());

  /** A blocking lookup with the system resolver. */
  @FunctionalInterface
  interface LookUp {
    InetAddress addressOf(String host) throws UnknownHostException;
  }

  private final LookUp system;
  private final Executor threads;
  private final Map<String, Name> names = new ConcurrentHashMap<>();

  /**
   * @param threads must provide a separate thread for each concurrent lookup
   */
  HostResolver(LookUp system, Executor threads) {
    this.system = system;
    this.threads = threads;
  }

  /** Returns the process-wide resolver, so that all connections share one cache. */
  static HostResolver ofProcess() {
    return OF_PROCESS;
  }

  private static Executor newThreads() {
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        task ->
            Thread.ofPlatform()
                .name("names")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .unstarted(task));
  }

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
    return new AbstractAddressResolver<>(loop, InetSocketAddress.class) {
      @Override
      protected boolean doIsResolved(InetSocketAddress address) {
        return !address.isUnresolved();
      }

      @Override
      protected void doResolve(InetSocketAddress to, Promise<InetSocketAddress> found) {
        find(to.getHostString(), to.getPort(), found, loop);
      }

      @Override
      protected void doResolveAll(InetSocketAddress to, Promise<List<InetSocketAddress>> found) {
        throw new UnsupportedOperationException(
            "resolving a host to multiple addresses is not supported");
      }
    };
  }

  private void find(String host, int port, Promise<InetSocketAddress> found, EventExecutor loop) {
    Optional<InetAddress> literal = literal(host);
    if (literal.isPresent()) {
      found.setSuccess(new InetSocketAddress(literal.get(), port));
      return;
    }
    Name name = names.computeIfAbsent(host, Name::new);
    CompletableFuture<Void> answer = name.ask();
    long timeoutMs = name.timeoutMs();
    if (timeoutMs == 0) {
      name.complete(found, port);
    } else {
      answer.thenRun(() -> name.complete(found, port));
      loop.schedule(() -> name.complete(found, port), timeoutMs, TimeUnit.MILLISECONDS);
    }
  }

  private static Optional<InetAddress> literal(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private final class Name {
    private final String host;
    private final DnsCacheEntry known = new DnsCacheEntry();
    private CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);
    private boolean isMissingLogged;

    Name(String host) {
      this.host = host;
    }

    /** Starts a lookup if one is due, and returns the future of the latest lookup. */
    synchronized CompletableFuture<Void> ask() {
      if (known.tryBeginLookup(MonotonicClock.nowMs())) {
        try {
          answer = CompletableFuture.runAsync(this::lookUp, threads);
        } catch (OutOfMemoryError _) {
          // No thread is available for the lookup.
          known.onMissing(MonotonicClock.nowMs());
        }
      }
      return answer;
    }

    synchronized long timeoutMs() {
      return known.timeoutMs(MonotonicClock.nowMs());
    }

    private void lookUp() {
      Optional<InetAddress> address = Optional.empty();
      try {
        address = Optional.of(system.addressOf(host));
      } catch (UnknownHostException _) {
        // The JDK reports an unknown name and an unreachable name server in the same way.
      } finally {
        onAnswer(address);
      }
    }

    private synchronized void onAnswer(Optional<InetAddress> address) {
      address.ifPresentOrElse(
          found -> known.onFound(found, MonotonicClock.nowMs()),
          () -> known.onMissing(MonotonicClock.nowMs()));
      if (address.isEmpty() && !isMissingLogged) {
        LOG.warn(
            "Cannot resolve host name {}{}",
            host,
            known
                .last()
                .map(last -> "; its last known address is " + last.getHostAddress())
                .orElse(""));
      }
      isMissingLogged = address.isEmpty();
    }

    /** Completes the promise with the last known result, unless it is already done. */
    void complete(Promise<InetSocketAddress> found, int port) {
      lastAddress()
          .ifPresentOrElse(
              address -> found.trySuccess(new InetSocketAddress(address, port)),
              () ->
                  found.tryFailure(
                      new UnknownHostException(host + ": cannot resolve the host name")));
    }

    private synchronized Optional<InetAddress> lastAddress() {
      return known.last();
    }
  }
}
