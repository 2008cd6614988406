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
