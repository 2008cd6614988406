package io.vedette.drill;

import io.vedette.cluster.StopSignal;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterView;
import io.vedette.drill.fault.ChaosTarget;
import io.vedette.drill.report.RestoreDrillReport;
import io.vedette.drill.restore.RestoreDrill;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code drill restore}: exits with status 0 if the drill passes, and 1 if it fails. */
@Command(
    name = "restore",
    description =
        "Back up the cluster under cross-shard transfers, restore the backup into a temporary"
            + " local cluster, check the data, and report the recovery time.")
final class RestoreDrillCommand implements Callable<Integer> {
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(10);
  private static final String CLUSTER_OPTIONS = "cluster";

  @Spec private CommandSpec spec;

  @Mixin(name = CLUSTER_OPTIONS)
  private ClusterSelection cluster;

  @Mixin private ReportOutput output;

  @Option(
      names = "--backups",
      paramLabel = "COUNT",
      defaultValue = "1",
      description = "Number of backups to take and check; the last is restored (default: 1).")
  private int backups;

  @Option(
      names = "--shards",
      paramLabel = "COUNT",
      description = "Shards of the temporary cluster (default: one more than the cluster has).")
  private Integer shards;

  @Option(
      names = "--rate",
      paramLabel = "TRANSFERS",
      defaultValue = "1000",
      description = "Maximum transfers per second (default: 1000).")
  private int rate;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "3600",
      description = "Timeout in seconds for each backup and for the restore (default: 3600).")
  private int timeoutSeconds;

  @Override
  public Integer call() {
    DrillSubcommands.rejectParentOptions(spec);
    requirePositive("--backups", backups);
    requirePositive("--shards", shards == null ? 1 : shards);
    requirePositive("--rate", rate);
    requirePositive("--timeout", timeoutSeconds);
    output.requireWritable();
    // Fails at once, without retries, if there is no such cluster.
    cluster.inventory();
    ClusterView source =
        new ChaosTarget(cluster::inventory, cluster.local()).awaitReady(READY_TIMEOUT);
    RestoreDrill.Options options =
        new RestoreDrill.Options(
            clusterOptions(),
            backups,
            Optional.ofNullable(shards),
            rate,
            Duration.ofSeconds(timeoutSeconds));
    RestoreDrill drill = new RestoreDrill(source, options, System.err::println);
    return StopSignal.run(
        () -> {
          RestoreDrillReport report = drill.run();
          output.write(report.text(), report.json(), () -> report.html(ZonedDateTime.now()));
          return report.hasPassed() ? 0 : 1;
        },
        drill::stop);
  }

  private void requirePositive(String option, int value) {
    if (value < 1) {
      throw new ParameterException(spec.commandLine(), option + " must be at least 1");
    }
  }

  /** Returns the given options that select the cluster, for {@code vedette backup}. */
  List<String> clusterOptions() {
    List<String> arguments = new ArrayList<>();
    for (OptionSpec option : spec.mixins().get(CLUSTER_OPTIONS).options()) {
      String name = option.longestName();
      OptionSpec given = spec.commandLine().getParseResult().matchedOption(name);
      if (given != null && name.equals("--askpass")) {
        // The backup runs without a terminal.
        cluster.access().logins().forEach(login -> arguments.add("--pass=" + login.password()));
      } else if (given != null && given.arity().max() == 0) {
        arguments.add(name);
      } else if (given != null) {
        given.originalStringValues().forEach(value -> arguments.add(name + "=" + value));
      }
    }
    return arguments;
  }
}
