package io.vedette.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code help}: unlike picocli's own, it finds nested commands and those of the launcher. */
@Command(name = "help", description = "List the commands, or show the options of one.")
final class UsageCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "COMMAND", description = "A command, such as 'up' or 'drill chaos'.")
  private List<String> names = new ArrayList<>();

  @Override
  public Integer call() {
    CommandLine command = spec.commandLine().getParent();
    for (String name : names) {
      CommandLine subcommand = command.getSubcommands().get(name);
      if (subcommand == null) {
        return printFooterLine(command, name);
      }
      command = subcommand;
    }
    command.usage(command.getOut());
    return 0;
  }

  /** The footers describe the launcher's commands and the drills' faults. */
  private static int printFooterLine(CommandLine command, String name) {
    for (String line : command.getCommandSpec().usageMessage().footer()) {
      if (line.startsWith("  " + name + " ")) {
        String usage = line.strip().replaceFirst("  +", "\n");
        command.getOut().println(command.getCommandSpec().qualifiedName() + " " + usage);
        return 0;
      }
    }
    return CommandSuggestions.reportUnknown(command, name);
  }
}
