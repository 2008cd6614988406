package io.vedette.drill;

import io.vedette.cluster.Directories;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The option check and cleanup that the subcommands of {@code drill} share. */
final class DrillSubcommands {
  private DrillSubcommands() {}

  /** An ignored {@code --dir} or {@code --sentinel} would run the drill on the wrong cluster. */
  static void rejectParentOptions(CommandSpec spec) {
    if (!spec.parent().commandLine().getParseResult().matchedArgs().isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "put all options after 'drill " + spec.name() + "'");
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
