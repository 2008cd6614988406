package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Generates the command line reference from the help texts, and checks that the page is current.
 */
class CliReferenceTest {
  private static final Path PAGE = Checkout.resolve("docs/reference/CLI.md");
  private static final int WIDTH = 130;

  private final CommandLine root =
      VedetteCommand.commandLine()
          .setUsageHelpWidth(WIDTH)
          .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));

  private final CommandLine hold =
      root.getSubcommands().get("upgrade").getSubcommands().get("hold");

  /** The options that select a cluster and log in to it. {@code upgrade hold} has no others. */
  private final List<OptionSpec> connectionOptions = listedOptions(hold);

  @Test
  void thePageMatchesTheHelp() throws IOException {
    StringBuilder page = new StringBuilder("# Command line\n\n");
    page.append("`CliReferenceTest` generates this page from the output of `--help`.\n");
    append(root, page);
    appendSection(
        "Connection options", hold.getHelp().optionListExcludingGroups(connectionOptions), page);
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as("run with -Ddocs.write=true to rewrite")
        .isEqualTo(page.toString());
  }

  private void append(CommandLine command, StringBuilder page) {
    if (command.getCommandSpec().usageMessage().hidden()) {
      return;
    }
    List<OptionSpec> all = listedOptions(command);
    List<OptionSpec> own = all.stream().filter(option -> !isConnectionOption(option)).toList();
    boolean connects = all.size() - own.size() == connectionOptions.size();
    command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
    command
        .getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            help -> help.optionListExcludingGroups(connects ? own : all));
    appendSection(command.getCommandSpec().qualifiedName(), command.getUsageMessage(), page);
    if (connects) {
      page.append("\nTakes the [connection options](#connection-options).\n");
    }
    command.getSubcommands().values().stream().distinct().forEach(each -> append(each, page));
  }

  private boolean isConnectionOption(OptionSpec option) {
    return connectionOptions.stream()
        .anyMatch(shared ->
            Arrays.equals(shared.names(), option.names())
                && Arrays.equals(shared.description(), option.description()));
  }

  private static List<OptionSpec> listedOptions(CommandLine command) {
    return command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
        .toList();
  }

  private static void appendSection(String title, String help, StringBuilder page) {
    page.append("\n## ").append(title).append("\n\n```\n");
    help.lines().forEach(line -> page.append(line.stripTrailing()).append('\n'));
    page.append("```\n");
  }
}
