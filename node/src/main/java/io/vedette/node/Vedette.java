package io.vedette.node;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.node.copy.CopyAdapters;
import io.vedette.node.engine.loop.EventLoops;
import io.vedette.node.process.GracefulShutdown;
import io.vedette.node.process.NodeHttpRoutes;
import io.vedette.node.process.RunningCopies;
import io.vedette.node.process.ShardCopyLauncher;
import io.vedette.node.process.StandaloneCopy;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.node.subsystem.shutdown.ShutdownRequest;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.CpuList;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An embedded server for testing applications that use Redis:
 *
 * <pre>{@code
 * try (var redis = Vedette.start()) {
 *   var client = new Jedis(redis.host(), redis.port());
 * }
 * }</pre>
 *
 * <p>It behaves like {@code vedette server}. By default it listens on a free loopback port and
 * persists nothing. Several instances can run in one process. Thread-safe.
 */
public final class Vedette implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Vedette.class);

  /** The delay before the actor system starts. Many tests finish without needing it. */
  private static final long ACTORS_AFTER_MS = 1_000;

  /** How long shutdown waits for pending event loop tasks. */
  private static final long LAST_TASKS_MS = 1_000;

  private final ConfigSet config;
  private final Optional<Path> ownDirectory;
  private final EventLoops loops;
  private final GracefulShutdown end = new GracefulShutdown(new Exit());
  private final CompletableFuture<Void> serves = new CompletableFuture<>();
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<StandaloneCopy> copy = new CompletableFuture<>();
  private boolean ended;

  Vedette(ConfigSet config, Optional<Path> ownDirectory) throws Exception {
    this.config = config;
    FileDescriptorBudget.ofProcess().constrain(config, LoginDirectives.MAXCLIENTS);
    this.ownDirectory = ownDirectory;
    this.loops =
        new EventLoops(
            Transport.NIO,
            config.get(ConnectionDirectives.IO_THREADS),
            config.get(CpuList.SERVER_CPULIST));
    try {
      copy.complete(
          new StandaloneCopy(
              new ShardCopyLauncher.Host(
                  loops,
                  config,
                  Optional.empty(),
                  MemorySubsystem.ofEmbeddedServer(config),
                  end,
                  new NodeHttpRoutes(),
                  CopyAdapters.REAL,
                  new RunningCopies()),
              StandaloneCopy.QUIET,
              (port, _) -> EphemeralPortBinder.open(config, port),
              () -> serves.complete(null)));
      loops.later(0, ACTORS_AFTER_MS, copy.join()::startActor);
    } catch (Exception e) {
      loops.shutDown(LAST_TASKS_MS);
      throw e;
    }
  }

  /** Starts a server and waits until it is ready. */
  public static Vedette start() {
    return new VedetteOptions().start();
  }

  /**
   * Returns server options with one redis.conf directive.
   *
   * @param values the directive's arguments
   */
  public static VedetteOptions with(String directive, String... values) {
    return new VedetteOptions().with(directive, values);
  }

  public String host() {
    return config.get(ServerDirectives.BIND).getFirst();
  }

  public int port() {
    return config.get(ServerDirectives.PORT);
  }

  /** Returns the connection URI, such as {@code redis://127.0.0.1:41234}. */
  public String uri() {
    return "redis://" + new Endpoint(host(), port());
  }

  /** Deletes all keys, functions and scripts, using ordinary client commands. */
  public void flush() {
    try (Socket socket = new Socket(host(), port())) {
      new FlushAllClient(config.get(LoginDirectives.REQUIREPASS)).by(socket);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Waits until the data files are loaded. */
  Vedette awaitServing() {
    try {
      serves.join();
      return this;
    } catch (CompletionException e) {
      end();
      throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
    }
  }

  /**
   * Stops the server, saving first if it has save points. Closes all connections, stops its threads
   * and deletes its temporary files.
   */
  @Override
  public void close() {
    end.request(new ShutdownRequest(false, false, true, true), () -> ready.complete(null));
    ready.join();
    end();
  }

  private synchronized void end() {
    if (ended) {
      return;
    }
    ended = true;
    end.retireAll();
    copy.join().stopActors();
    loops.shutDown(LAST_TASKS_MS);
    ownDirectory.ifPresent(Vedette::delete);
  }

  private static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      LOG.warn("Could not delete directory {}", directory, e);
    }
  }

  /** Stops the server without exiting the JVM. */
  private final class Exit implements GracefulShutdown.Exit {
    @Override
    public void proceedToExit() {
      ready.complete(null);
      Thread.ofPlatform().daemon().name("vedette-end").start(Vedette.this::end);
    }

    @Override
    public void fail(String reason) {
      fail(new IOException(reason));
    }

    /** A startup failure is thrown to the caller; a later one is only logged. */
    @Override
    public void fail(Throwable cause) {
      if (!serves.completeExceptionally(cause)) {
        LOG.error("The server is stopping after a fatal error", cause);
        proceedToExit();
      }
    }
  }
}
