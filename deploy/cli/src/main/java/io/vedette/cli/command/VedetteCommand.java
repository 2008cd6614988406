package io.vedette.cli.command;

import io.vedette.bench.Bench;
import io.vedette.cluster.ClusterException;
import io.vedette.drill.MasterDrillCommand;
import io.vedette.embedded.DemoCommand;
import io.vedette.embedded.FaultCommand;
import io.vedette.runtime.config.Usage;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The top-level {@code vedette} command, which dispatches to the subcommands. */
@Command(
    name = "vedette",
    description = "A distributed, Redis-compatible data store with sub-second failover.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      LocalClusterCommands.Up.class,
      LocalClusterCommands.Status.class,
      LocalClusterCommands.Down.class,
      DemoCommand.class,
      FaultCommand.class,
      CliCommand.class,
      LogsCommand.class,
      EventsCommand.class,
      RestartCommand.class,
      UpgradeCommand.class,
      HandoverCommand.class,
      LeaveCommand.class,
      VerifyCommand.class,
      RecoverCommand.class,
      ReshardCommand.class,
      MasterDrillCommand.class,
      Bench.class,
      ImportCommand.class,
      BackupCommand.class,
      RestoreBackupCommand.class,
      StandbyCommand.class,
      LostWritesCommand.class,
      InitCommand.class,
      JoinCommand.class,
      CertificatesCommand.class,
      CheckAofCommand.class,
      CheckRdbCommand.class,
      UsageCommand.class,
      LocalClusterCommands.Train.class,
    },
    footer = {
      "",
      "Foreground processes, for service managers:",
      "  server [FILE] [--directive value]...   Run a standalone server.",
      "  node|proxy|sentinel --config FILE      Run one process of a cluster.",
      "  ping [PORT]                            Check that a local server responds.",
      "For developers:",
      "  test [--full | --release] [CLASS...]   Run a tier, or the named tests.",
      "  record                                 Build the JVM startup caches.",
      "  package [--deb] [DIR]                  Build self-contained packages.",
    })
public final class VedetteCommand implements Runnable {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  /** Runs a command line; the result is the exit status. */
  public static int execute(String... arguments) {
    CommandLine line = commandLine();
    if (arguments.length > 0 && arguments[0].equals(CliCommand.NAME)) {
      CliCommand cli = line.getSubcommands().get(CliCommand.NAME).getCommand();
      return line.execute(cli.takeCommand(arguments));
    }
    return line.execute(arguments);
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new VedetteCommand());
    line.setExecutionExceptionHandler((e, _, _) -> {
      if (e instanceof ClusterException failure) {
        return failure.report();
      }
      throw e;
    });
    IParameterExceptionHandler standard = line.getParameterExceptionHandler();
    line.setParameterExceptionHandler((e, arguments) ->
        e instanceof UnmatchedArgumentException unmatched
                && e.getCommandLine() == line
                && !unmatched.isUnknownOption()
            ? CommandSuggestions.reportUnknown(line, unmatched.getUnmatched().getFirst())
            : standard.handleParseException(e, arguments));
    addStandardOptions(line, "Vedette " + Usage.version());
    return line;
  }

  /** Adds {@code --help} and {@code --version} to every command that is not hidden. */
  private static void addStandardOptions(CommandLine command, String version) {
    CommandLine.Model.CommandSpec spec = command.getCommandSpec();
    // As in redis-cli, the -h of 'cli' names the host.
    if (!spec.usageMessage().hidden() && !spec.name().equals(CliCommand.NAME)) {
      spec.version(version).mixinStandardHelpOptions(true);
    }
    command
        .getSubcommands()
        .values()
        .forEach(subcommand -> addStandardOptions(subcommand, version));
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Missing command");
  }
}
