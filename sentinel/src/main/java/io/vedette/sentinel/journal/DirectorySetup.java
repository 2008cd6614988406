package io.vedette.sentinel.journal;

import akka.actor.ClassicActorSystemProvider;
import akka.actor.setup.Setup;
import io.vedette.control.DataDirectory;

/** Passes the sentinel's data directory to the persistence plugins, which Akka creates. */
public final class DirectorySetup extends Setup {
  private final DataDirectory directory;

  public DirectorySetup(DataDirectory directory) {
    this.directory = directory;
  }

  /** Returns the directory that the actor system was created with. */
  public static DataDirectory of(ClassicActorSystemProvider system) {
    return system
        .classicSystem()
        .settings()
        .setup()
        .get(DirectorySetup.class)
        .orElseThrow()
        .directory;
  }
}
