package io.vedette.deploy;

import io.vedette.cli.command.VedetteCommand;
import java.util.Locale;

/** The entry point for all {@code deploy/vedette} commands except servers and tests. */
public final class DeployMain {
  private DeployMain() {}

  public static void main(String[] arguments) {
    // Libraries also format text and convert case, and must not depend on the system locale.
    Locale.setDefault(Locale.ROOT);
    System.exit(VedetteCommand.execute(arguments));
  }
}
