package io.vedette.cli.command;

import io.vedette.cli.logs.ClusterLogs;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.option.ClusterDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code logs}: prints the logs of a local cluster. */
@Command(name = "logs", description = "Show the logs of a local cluster, merged by time.")
final class LogsCommand implements Callable<Integer> {
  private static final int POLL_MS = 200;

  @Mixin private ClusterDirectory directory;

  @Parameters(
      paramLabel = "NAME",
      description = "A process, such as node-1, or a role, such as sentinel (default: all).")
  private List<String> names = new ArrayList<>();

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new lines until Ctrl-C.")
  private boolean follow;

  @Option(
      names = {"-n", "--lines"},
      paramLabel = "COUNT",
      defaultValue = "50",
      description = "Lines to show from the end of each log (default: ${DEFAULT-VALUE}).")
  private int lines;

  @Override
  public Integer call() {
    ClusterException.require(lines >= 0, "--lines must not be negative");
    try (ClusterLogs logs = new ClusterLogs(directory.cluster().dir(), names, lines)) {
      logs.read().forEach(System.out::println);
      while (follow && !System.out.checkError()) {
        PollSleep.ms(POLL_MS);
        logs.read().forEach(System.out::println);
      }
      return 0;
    } catch (IOException e) {
      throw new ClusterException("cannot read the logs: " + e, e);
    }
  }
}
