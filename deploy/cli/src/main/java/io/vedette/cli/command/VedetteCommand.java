package io.vedette.cli.command;

import io.vedette.bench.Bench;
import io.vedette.cluster.ClusterException;
import io.vedette.drill.MasterDrillCommand;
import io.vedette.runtime.config.Usage;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** The top-level {@code vedette} command, which dispatches to the subcommands. */
@Command(
    name = "vedette",
    description = "A distributed, Redis-compatible data store with sub-second failover.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      LocalClusterCommands.Up.class,
      LocalClusterCommands.Status.class,
      LocalClusterCommands.Down.class,
      RestartCommand.class,
      UpgradeCommand.class,
      HandoverCommand.class,
      LeaveCommand.class,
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
      LocalClusterCommands.Train.class,
    },
    footer = {
      "",
      "Foreground processes, for service managers:",
      "  server [FILE] [--directive value]...   Run a standalone server.",
      "  node|proxy|sentinel --config FILE      Run one process of a cluster.",
      "  ping [PORT]                            Check that a local server responds.",
      "For developers:",
      "  test [--full | --release] [CLASS...]   Run a tier of the tests, or the named ones.",
      "  package [DIR]                          Build self-contained packages.",
    })
public final class VedetteCommand implements Runnable {
  private static final int FAILED = 1;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  /** Runs a command line; the result is the exit status. */
  public static int execute(String... arguments) {
    return commandLine().execute(arguments);
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new VedetteCommand());
    line.setExecutionExceptionHandler(
        (e, _, _) -> {
          if (e instanceof ClusterException) {
            System.err.println("vedette: " + e.getMessage());
            return FAILED;
          }
          throw e;
        });
    addStandardOptions(line, "Vedette " + Usage.version());
    return line;
  }

  /** Adds {@code --help} and {@code --version} to every command that is not hidden. */
  private static void addStandardOptions(CommandLine command, String version) {
    CommandLine.Model.CommandSpec spec = command.getCommandSpec();
    spec.version(version).mixinStandardHelpOptions(!spec.usageMessage().hidden());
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
