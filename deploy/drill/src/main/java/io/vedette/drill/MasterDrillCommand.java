package io.vedette.drill;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.StopSignal;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.process.Launcher;
import io.vedette.drill.fault.FaultInjector;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.power.PowerLossCluster;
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

/** {@code drill}: exits with status 0 if the drill passes, and 1 if it fails. */
@Command(
    name = "drill",
    description =
        "Inject a fault into a master under load, measure the failover, and verify every"
            + " write.",
    footer = {
      "",
      "Faults:",
      "  kill-master       Kill the master's process, then restart it. [1]",
      "  pause-master      Pause the master's process, then resume it. [1]",
      "  suspend-master    Simulate host sleep: the monotonic clock stops. [2]",
      "  freeze-master     Simulate a frozen virtual machine: all clocks stop. [2]",
      "  cut-master        Cut the master off from the network. [2]",
      "  lose-zone         Stop the master's whole zone; needs 'up --zones'.",
      "  lose-disk         Restart the master's node empty; needs a cluster from 'up'.",
      "  slow-disk         Delay the master's disk; no failover is expected. [2]",
      "                    Its 300 ms are below the 500 ms that raise 'disk-slow'.",
      "  power-loss        Cut the power to the master's host. [3]",
      "  total-power-loss  Cut the power to all hosts at once. [3]",
      "  handover          Perform a planned master switch.",
      "  leave             Remove the master's node; needs a spare node.",
      "  join              Add a node, then remove it; needs a cluster from 'up'.",
      "  reshard           Add a shard, then remove it.",
      "",
      "[1] Needs 'enable-drills yes' on the node, or a cluster started by 'up'.",
      "[2] Needs 'enable-drills yes' on the node.",
      "[3] Creates a temporary cluster; needs root and xfsprogs."
    },
    subcommands = {ChaosCommand.class, RestoreDrillCommand.class, SiteDrillCommand.class})
public final class MasterDrillCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClusterSelection cluster;
  @Mixin private ReportOutput output;

  @Parameters(
      paramLabel = "FAULT",
      arity = "0..1",
      description = "One of: ${COMPLETION-CANDIDATES}.",
      completionCandidates = Faults.class)
  private String fault;

  @Option(
      names = "--shard",
      defaultValue = "0",
      description = "Number of the shard whose master is affected (default: 0).")
  private int shard;

  @Option(
      names = "--rate",
      paramLabel = "WRITES",
      defaultValue = "1000",
      description = "Maximum writes per second (default: 1000).")
  private int rate;

  @Option(
      names = "--seconds",
      defaultValue = "9",
      description = "Duration of the load in seconds (default: 9).")
  private int seconds;

  @Option(
      names = "--confirm",
      paramLabel = "POLICY",
      defaultValue = "",
      description =
          "Set confirm-writes for the duration of the drill: in-sync, replica, majority,"
              + " disk or majority-disk. Without this option the policy is unchanged; if it can"
              + " lose writes, half of the drill's writers send WAIT after each write.")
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
      throw new ParameterException(
          spec.commandLine(), "specify a FAULT, chaos, restore or lose-site");
    }
    MasterFault wanted =
        Arrays.stream(MasterFault.values())
            .filter(one -> one.command().equals(fault))
            .findFirst()
            .orElseThrow(() ->
                new ClusterException(
                    "unknown drill '"
                        + fault
                        + "'; choose from "
                        + String.join(", ", new Faults())
                        + ", chaos, restore, lose-site"));
    DrillOptions options = new DrillOptions(wanted, shard, rate, seconds, confirm);
    output.requireWritable();
    if (wanted.isPowerLoss()) {
      return write(withoutPower(options));
    }
    Drill drill =
        new Drill(
            cluster::inventory,
            FaultInjector.on(cluster.local()),
            options,
            MasterDrillCommand::progress);
    return StopSignal.run(() -> write(drill.run()), drill::stop);
  }

  /** Writes the report, and returns the exit status. */
  private int write(DrillReport report) {
    output.write(
        DrillText.of(report), report.stats(), () -> DrillPage.of(report, ZonedDateTime.now()));
    return report.green() ? 0 : 1;
  }

  /** Runs a power loss drill on a temporary cluster. */
  private DrillReport withoutPower(DrillOptions options) {
    if (cluster.isNamed()) {
      throw new ClusterException(
          options.fault().command()
              + " creates its own cluster on simulated disks; omit --dir, --sentinel and --config");
    }
    Path directory = directory();
    DrillReport report;
    try (PowerLossCluster powered =
        PowerLossCluster.start(directory, Launcher.ofCheckout(), MasterDrillCommand::progress)) {
      // Clean up the drill's disks and processes even if the user interrupts it.
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(powered::close));
      report = new Drill(powered.cluster(), powered, options, MasterDrillCommand::progress).run();
    }
    if (report.green()) {
      DrillSubcommands.delete(directory);
    } else {
      progress("the cluster's logs are in " + directory.resolve("cluster/log"));
    }
    return report;
  }

  private static Path directory() {
    try {
      return Files.createTempDirectory("vedette-power");
    } catch (IOException e) {
      throw new ClusterException("cannot create a temporary directory: " + e.getMessage(), e);
    }
  }

  private static void progress(String line) {
    System.err.println("  " + line);
  }
}
