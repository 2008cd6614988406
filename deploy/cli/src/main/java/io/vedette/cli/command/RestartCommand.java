package io.vedette.cli.command;

import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.option.ClusterDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code restart} command: performs a rolling restart. Exits with status 0 when all selected
 * processes have restarted and are in sync.
 */
@Command(
    name = "restart",
    description = {
      "Perform a rolling restart of a local cluster.",
      "Processes restart one at a time, and nodes hand over their masters first. Restarted"
          + " processes run this build with the configuration files in the cluster directory."
    })
final class RestartCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClusterDirectory directory;

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "Processes to restart, as shown by 'status': node-1, sentinel-2, proxy-1, ...")
  private List<String> names = new ArrayList<>();

  @Option(names = "--all", description = "Restart all processes.")
  private boolean all;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description =
          "Timeout in seconds for each process to become ready (default: wait while there"
              + " is progress).")
  private Integer timeoutSeconds;

  @Override
  public Integer call() {
    if (all != names.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "specify either process names or --all");
    }
    LocalCluster cluster = directory.cluster();
    Timeout timeout = Timeout.ofSeconds(timeoutSeconds);
    long startNs = System.nanoTime();
    cluster.restart(names, timeout, line -> System.out.println("  " + line));
    System.out.printf(Locale.ROOT, "ready after %.1f s%n", (System.nanoTime() - startNs) / 1e9);
    return 0;
  }
}
