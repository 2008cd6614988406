package io.vedette.drill;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Folders;
import io.vedette.cluster.option.AnyCluster;
import io.vedette.cluster.process.Launcher;
import io.vedette.drill.fault.Blow;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.power.PoweredCluster;
import io.vedette.drill.report.DrillOptions;
import io.vedette.drill.report.DrillPage;
import io.vedette.drill.report.DrillReport;
import io.vedette.drill.report.DrillText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code drill}: exit status 0 when the verdict is green, 1 when it is red. */
@Command(
    name = "drill",
    description = "Hit a master under load, watch the failover, and read every write back.",
    subcommands = ChaosCommand.class,
    mixinStandardHelpOptions = true)
public final class MasterDrillCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private AnyCluster cluster;
  @Mixin private ReportOutput output;

  @Parameters(
      paramLabel = "FAULT",
      arity = "0..1",
      description =
          "kill-master, pause-master, cut-master (no network), slow-disk, handover, which is"
              + " planned, leave, which takes a spare node, join, or reshard. Except for the last"
              + " four, and for the first two of a cluster that up made, the master's node needs"
              + " enable-drills yes. power-loss of its host and total-power-loss of all hosts make a"
              + " cluster for it, and need root",
      completionCandidates = Faults.class)
  private String fault;

  @Option(names = "--shard", defaultValue = "0", description = "whose master (default: 0)")
  private int shard;

  @Option(
      names = "--rate",
      paramLabel = "WRITES",
      defaultValue = "1000",
      description = "writes a second (default: 1000)")
  private int rate;

  @Option(names = "--seconds", defaultValue = "9", description = "length of the load (default: 9)")
  private int seconds;

  @Option(
      names = "--confirm",
      paramLabel = "POLICY",
      defaultValue = "",
      description =
          "what the database's confirm-writes is meanwhile: replica, majority, disk or"
              + " majority-disk. No client says WAIT then (default: half of them do)")
  private String confirm;

  /** The faults' names. */
  static final class Faults implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Arrays.stream(MasterFault.values()).map(MasterFault::command).iterator();
    }
  }

  @Override
  public Integer call() {
    if (fault == null) {
      throw new ParameterException(spec.commandLine(), "name a FAULT, or chaos");
    }
    MasterFault wanted =
        Arrays.stream(MasterFault.values())
            .filter(one -> one.command().equals(fault))
            .findFirst()
            .orElseThrow(
                () ->
                    new ClusterException(
                        "no drill '"
                            + fault
                            + "'; there are "
                            + String.join(", ", new Faults())
                            + ", chaos"));
    DrillOptions options = new DrillOptions(wanted, shard, rate, seconds, confirm);
    output.requireWritable();
    DrillReport report = wanted.isOfPower() ? withoutPower(options) : inUse(options);
    output.write(
        DrillText.of(report), report.figures(), () -> DrillPage.of(report, ZonedDateTime.now()));
    return report.green() ? 0 : 1;
  }

  /** On the cluster that there is. */
  private DrillReport inUse(DrillOptions options) {
    return new Drill(
            cluster::roster, Blow.on(cluster.local()), options, MasterDrillCommand::progress)
        .run();
  }

  /** On one that is made for it. */
  private DrillReport withoutPower(DrillOptions options) {
    if (cluster.isNamed()) {
      throw new ClusterException(
          options.fault().command()
              + " makes a cluster of its own, on disks that can lose their power: name no other");
    }
    Path folder = folder();
    DrillReport report;
    try (PoweredCluster powered =
        PoweredCluster.start(folder, Launcher.ofCheckout(), MasterDrillCommand::progress)) {
      // Whoever breaks the drill off shall find no disks and processes of it.
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(powered::close));
      report = new Drill(powered.cluster(), powered, options, MasterDrillCommand::progress).run();
    }
    if (report.green()) {
      delete(folder);
    } else {
      progress("the logs of its processes are in " + folder.resolve("cluster/log"));
    }
    return report;
  }

  private static Path folder() {
    try {
      return Files.createTempDirectory("vedette-power");
    } catch (IOException e) {
      throw new ClusterException("no temporary folder: " + e.getMessage(), e);
    }
  }

  private static void delete(Path folder) {
    try {
      Folders.delete(folder);
    } catch (IOException e) {
      progress("cannot delete " + folder + ": " + e.getMessage());
    }
  }

  private static void progress(String line) {
    System.err.println("  " + line);
  }
}
