package io.vedette.control;

import akka.actor.BootstrapSetup;
import akka.actor.CoordinatedShutdown;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.runtime.process.MemberContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Builds actor system setups that load only the Akka modules they need. */
public final class BootstrapAdapter {
  /**
   * The class loaders by library list. Defaults are parsed once per class loader, so reuse speeds
   * up repeated starts in tests.
   */
  private static final Map<List<Class<?>>, ClassLoader> CHOICES = new ConcurrentHashMap<>();

  private static final Config TIMERS =
      ConfigFactory.parseMap(
          Map.of(
              "akka.scheduler.implementation",
              SchedulerAdapter.class.getName(),
              "akka.scheduler.tick-duration",
              "1ms"));

  private static final long HALT_SECONDS = 60;

  private BootstrapAdapter() {}

  /**
   * Returns the setup for an actor system.
   *
   * @param settings override the defaults
   * @param libraries one class from each additional Akka module
   */
  public static ActorSystemSetup setup(Config settings, Class<?>... libraries) {
    List<Class<?>> all = new ArrayList<>(List.of(libraries));
    all.add(akka.actor.ActorSystem.class);
    all.add(ActorSystem.class);
    ClassLoader classes = CHOICES.computeIfAbsent(all, AkkaDefaultsClassLoader::new);
    Config whole =
        settings
            .withFallback(TIMERS)
            .withFallback(ConfigFactory.defaultReference(classes))
            .resolve();
    return ActorSystemSetup.create(BootstrapSetup.create(whole).withClassloader(classes));
  }

  /** Starts the actor system of a node, proxy or sentinel, which a halt of the member stops. */
  public static ActorSystem<Void> start(Behavior<Void> guardian, ActorSystemSetup setup) {
    ActorSystem<Void> system = ActorSystem.create(guardian, ControlPlane.SYSTEM_NAME, setup);
    MemberContext.current()
        .onHalt(
            MemberContext.Stage.ACTORS,
            () -> {
              system.terminate();
              system.getWhenTerminated().toCompletableFuture().get(HALT_SECONDS, TimeUnit.SECONDS);
            });
    return system;
  }

  /**
   * Runs an action after the actor system has terminated. Akka's futures would run it in the JVM's
   * common pool, which an embedding application may keep busy.
   */
  public static void onTerminated(ActorSystem<?> system, Runnable action) {
    system.getWhenTerminated().thenRunAsync(action, BackgroundThreads.EXECUTOR);
  }

  /** Lets the member's exit run Akka's shutdown. In a process, Akka's own hook does that. */
  public static void shutDownOnExit(ActorSystem<?> system) {
    MemberContext member = MemberContext.current();
    if (member.isEmbedded()) {
      member.addShutdownHook(() ->
          CoordinatedShutdown.get(system)
              .runAll(CoordinatedShutdown.jvmExitReason())
              .toCompletableFuture()
              .join());
    }
  }
}
