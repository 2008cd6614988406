package io.vedette.node.process;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.control.BootstrapAdapter;
import io.vedette.control.ControlPlane;
import io.vedette.control.LoopDispatchers;
import io.vedette.node.engine.dispatch.ShardActor;
import io.vedette.node.engine.dispatch.ShardRunner;
import io.vedette.node.settings.ServerDirectives;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a shard copy outside a cluster. The copy serves before the actor system is up, because that
 * takes longer than the rest of startup. Thread-safe.
 */
public final class StandaloneCopy {
  /** The Akka settings common to all standalone copies. */
  private static final String AKKA =
      """
      akka.logger-startup-timeout = 60s
      akka.actor.allow-java-serialization = off
      akka.actor.default-dispatcher.fork-join-executor.parallelism-max = 2
      akka.actor.internal-dispatcher.fork-join-executor {
        parallelism-min = 1
        parallelism-max = 2
      }
      akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
      akka.java-flight-recorder.enabled = off
      """;

  /** Keeps Akka from logging, and from delaying or forcing the JVM's exit. */
  public static final String QUIET =
      """
      akka.loggers = []
      akka.use-slf4j = off
      akka.loglevel = OFF
      akka.stdout-loglevel = OFF
      akka.daemonic = on
      akka.jvm-exit-on-fatal-error = off
      """;

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long TERMINATION_SECONDS = 10;

  private final ShardCopyLauncher.Host host;
  private final String akka;
  private final CompletableFuture<ShardRunner> copy = new CompletableFuture<>();
  private final AtomicBoolean decided = new AtomicBoolean();
  private final CompletableFuture<ActorSystem<Void>> actors = new CompletableFuture<>();

  /**
   * Starts the copy and returns when its port is open.
   *
   * @param akka additional settings for the actor system
   * @param serves called on the copy's thread when it has loaded its data files
   * @throws Exception with a message for the operator if the port or a file cannot be used
   */
  public StandaloneCopy(
      ShardCopyLauncher.Host host, String akka, ShardCopyLauncher.Opening opening, Runnable serves)
      throws Exception {
    this.host = host;
    this.akka = akka;
    try {
      copy.complete(
          ShardCopyLauncher.start(
              host,
              0,
              opening,
              ServerDirectives.announcedPort(host.config()),
              Optional.empty(),
              serves,
              this::startActor));
    } catch (Exception e) {
      copy.completeExceptionally(e);
      throw e;
    }
  }

  /** Starts the copy's actor in the background, unless it was already started or stopped. */
  public void startActor() {
    if (decided.compareAndSet(false, true)) {
      Thread.ofPlatform().daemon().name("vedette-actors").start(this::startActors);
    }
  }

  private void startActors() {
    if (copy.handle((_, failure) -> failure != null).join()) {
      // The copy failed to start, which the constructor reports.
      return;
    }
    try {
      LoopDispatchers dispatchers = new LoopDispatchers(host.loops().all());
      Config config = akkaConfig(dispatchers, akka);
      actors.complete(
          ActorSystem.create(
              Behaviors.setup(context -> {
                ShardActor.begin(context, copy.join(), "shard", LoopDispatchers.name(0));
                return Behaviors.empty();
              }),
              ControlPlane.SYSTEM_NAME,
              BootstrapAdapter.setup(config).and(dispatchers)));
    } catch (RuntimeException | Error e) {
      // Reported first, so that a thread that waits for the actors does not report it too.
      host.gracefulShutdown().fail(new IllegalStateException("cannot start the actor system", e));
      actors.completeExceptionally(e);
    }
  }

  /** Returns the configuration of an actor system that runs only shard copies. */
  public static Config akkaConfig(LoopDispatchers dispatchers, String additions) {
    return dispatchers
        .config()
        .withFallback(ConfigFactory.parseString(AKKA + additions))
        .withFallback(ControlPlane.COARSE_TIMERS);
  }

  /** Waits until the actor system is running; its threads keep the JVM alive. */
  void awaitActors() {
    actors.join();
  }

  /** Stops the actor system, if any. The caller must stop the event loops. */
  public void stopActors() {
    if (decided.compareAndSet(false, true)) {
      return;
    }
    try {
      ActorSystem<Void> system = actors.join();
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(TERMINATION_SECONDS, TimeUnit.SECONDS);
    } catch (Exception e) {
      LOG.warn("The server did not stop in time", e);
    }
  }
}
