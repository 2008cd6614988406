package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Generates the command line reference from the help texts, and checks that the page is current.
 */
class CliReferenceTest {
  private static final Path PAGE = Checkout.resolve("docs/reference/CLI.md");
  private static final int WIDTH = 130;

  @Test
  void thePageMatchesTheHelp() throws IOException {
    StringBuilder page = new StringBuilder("# Command line\n\n");
    page.append("`CliReferenceTest` generates this page from the output of `--help`.\n");
    append(VedetteCommand.commandLine().setUsageHelpWidth(WIDTH), page);
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as("run with -Ddocs.write=true to rewrite")
        .isEqualTo(page.toString());
  }

  private static void append(CommandLine command, StringBuilder page) {
    if (command.getCommandSpec().usageMessage().hidden()) {
      return;
    }
    command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
    page.append("\n## ").append(command.getCommandSpec().qualifiedName()).append("\n\n```\n");
    command
        .getUsageMessage(CommandLine.Help.Ansi.OFF)
        .lines()
        .filter(line -> !line.matches(" +-[hV], --(help|version) .*"))
        .forEach(line -> page.append(line.stripTrailing()).append('\n'));
    page.append("```\n");
    command.getSubcommands().values().stream().distinct().forEach(each -> append(each, page));
  }
}
