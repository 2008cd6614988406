package io.vedette.drill;

import io.vedette.cluster.StopSignal;
import io.vedette.drill.report.SiteDrillReport;
import io.vedette.drill.site.SiteDrill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code drill lose-site}: exits with status 0 if the drill passes, and 1 if it fails. */
@Command(
    name = "lose-site",
    description =
        "Create a temporary primary and standby, kill the primary under load, promote the standby, switch back, and verify every write.")
final class SiteDrillCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ReportOutput output;

  @Option(
      names = "--shards",
      paramLabel = "COUNT",
      defaultValue = "2",
      description = "Shards of each cluster (default: 2).")
  private int shards;

  @Override
  public Integer call() throws IOException {
    DrillSubcommands.rejectParentOptions(spec);
    output.requireWritable();
    Path directory = Files.createTempDirectory("vedette-site-drill");
    SiteDrill drill = new SiteDrill(directory, shards, line -> System.err.println("  " + line));
    return StopSignal.run(() -> run(drill, directory), drill::stop);
  }

  private int run(SiteDrill drill, Path directory) {
    SiteDrillReport report = drill.run();
    output.write(report.text(), report.json(), () -> report.html(ZonedDateTime.now()));
    if (!report.hasPassed()) {
      System.err.println("  the clusters' logs are in " + directory);
      return 1;
    }
    DrillSubcommands.delete(directory);
    return 0;
  }
}
