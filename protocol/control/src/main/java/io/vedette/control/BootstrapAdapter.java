package io.vedette.control;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Builds actor system setups that load only the Akka modules they need. */
public final class BootstrapAdapter {
  /** Defaults are read once for a class loader, and tests start server after server. */
  private static final Map<List<Class<?>>, ClassLoader> CHOICES = new ConcurrentHashMap<>();

  private static final Config TIMERS =
      ConfigFactory.parseMap(
          Map.of(
              "akka.scheduler.implementation",
              SchedulerAdapter.class.getName(),
              "akka.scheduler.tick-duration",
              "1ms"));

  private BootstrapAdapter() {}

  /**
   * What an actor system is created with.
   *
   * @param settings over the defaults
   * @param libraries a class of each that is needed beside actors
   */
  public static ActorSystemSetup setup(Config settings, Class<?>... libraries) {
    List<Class<?>> all = new ArrayList<>(List.of(libraries));
    all.add(akka.actor.ActorSystem.class);
    all.add(akka.actor.typed.ActorSystem.class);
    ClassLoader classes = CHOICES.computeIfAbsent(all, AkkaDefaultsClassLoader::new);
    Config whole =
        settings
            .withFallback(TIMERS)
            .withFallback(ConfigFactory.defaultReference(classes))
            .resolve();
    return ActorSystemSetup.create(BootstrapSetup.create(whole).withClassloader(classes));
  }
}
