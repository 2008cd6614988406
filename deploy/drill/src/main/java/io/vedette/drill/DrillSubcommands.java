package io.vedette.drill;

import io.vedette.cluster.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The option check and signal handling that the subcommands of {@code drill} share. */
final class DrillSubcommands {
  private DrillSubcommands() {}

  /** An ignored {@code --dir} or {@code --sentinel} would run the drill on the wrong cluster. */
  static void rejectParentOptions(CommandSpec spec) {
    if (!spec.parent().commandLine().getParseResult().matchedArgs().isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "put all options after 'drill " + spec.name() + "'");
    }
  }

  /** Runs a drill and returns its exit status. A signal stops it and waits for its cleanup. */
  static int runUntilSignal(IntSupplier drill, Runnable stop) {
    // The JVM exits when its shutdown hooks return.
    CompletableFuture<Void> finished = new CompletableFuture<>();
    Runnable onSignal =
        () -> {
          if (!finished.isDone()) {
            stop.run();
            finished.join();
          }
        };
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(onSignal));
    try {
      return drill.getAsInt();
    } finally {
      finished.complete(null);
    }
  }

  /** Deletes a drill's temporary directory. A failure is only reported. */
  static void delete(Path directory) {
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      System.err.println("  cannot delete " + directory + ": " + e.getMessage());
    }
  }
}
