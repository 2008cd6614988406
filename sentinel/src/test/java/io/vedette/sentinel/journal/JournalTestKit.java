package io.vedette.sentinel.journal;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.control.DataDirectory;
import io.vedette.sentinel.SentinelPersistence;

/** Creates actor systems that persist in a data directory, as a sentinel's does. */
public final class JournalTestKit {
  private JournalTestKit() {}

  public static ActorTestKit create(DataDirectory directory, Config settings) {
    Config config =
        SentinelPersistence.config(directory.path())
            .withFallback(settings)
            .withFallback(ConfigFactory.load());
    return ActorTestKit.create(
        ActorSystem.create(
            Behaviors.empty(),
            "journal",
            ActorSystemSetup.create(BootstrapSetup.create(config), new DirectorySetup(directory))));
  }
}
