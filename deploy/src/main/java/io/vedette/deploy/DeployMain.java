package io.vedette.deploy;

import io.vedette.cli.command.VedetteCommand;
import java.util.Locale;

/** What {@code deploy/vedette} runs for everything but servers and tests. */
public final class DeployMain {
  private DeployMain() {}

  public static void main(String[] arguments) {
    // Libraries format and change case as well: they too shall not follow the machine's locale.
    Locale.setDefault(Locale.ROOT);
    System.exit(VedetteCommand.execute(arguments));
  }
}
