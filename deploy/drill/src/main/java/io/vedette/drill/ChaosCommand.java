package io.vedette.drill;

import io.vedette.cluster.StopSignal;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.ChaosTarget;
import io.vedette.drill.report.ChaosOptions;
import io.vedette.drill.report.ChaosPage;
import io.vedette.drill.report.ChaosReport;
import java.time.ZonedDateTime;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code drill chaos}: exits with status 0 if the drill passes, and 1 if it fails. */
@Command(
    name = "chaos",
    description =
        "Run cross-shard transactions under a random mix of faults, and check that none is"
            + " partially applied, lost or applied twice. The faults affect every client of the"
            + " cluster.")
final class ChaosCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClusterSelection cluster;
  @Mixin private ReportOutput output;

  @Option(
      names = "--seed",
      paramLabel = "NUMBER",
      description = "Random seed for the fault schedule and the workload (default: random).")
  private Long seed;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description = "Duration of fault injection in seconds, after a short warm-up (default: 60).")
  private int seconds;

  @Option(
      names = "--rate",
      paramLabel = "OPERATIONS",
      defaultValue = "1000",
      description = "Maximum operations per second (default: 1000).")
  private int rate;

  @Option(
      names = "--faults",
      paramLabel = "KIND",
      split = ",",
      completionCandidates = FaultIds.class,
      description = "Faults to inject: any of ${COMPLETION-CANDIDATES} (default: all).")
  private List<String> faults;

  @Option(
      names = "--confirm",
      paramLabel = "POLICY",
      defaultValue = "",
      description =
          "Write confirmation policy for the drill's connections: in-sync, majority or"
              + " majority-disk (default: majority-disk if the database confirms writes on disk,"
              + " in-sync if it uses that, otherwise majority).")
  private String confirm;

  @Option(
      names = "--recovery-timeout",
      paramLabel = "SECONDS",
      defaultValue = "120",
      description =
          "Timeout in seconds for a reshard and for recovery from a fault (default: 120).")
  private int recoverySeconds;

  /** The values of {@code --faults}, for the help text. */
  static final class FaultIds implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return ChaosFault.ids().iterator();
    }
  }

  @Override
  public Integer call() {
    DrillSubcommands.rejectParentOptions(spec);
    ChaosDrill drill =
        new ChaosDrill(
            new ChaosTarget(cluster::inventory, cluster.local()), options(), System.err::println);
    output.requireWritable();
    return StopSignal.run(
        () -> {
          ChaosReport report = drill.run();
          output.write(
              report.text(), report.json(), () -> ChaosPage.of(report, ZonedDateTime.now()));
          return report.hasPassed() ? 0 : 1;
        },
        drill::stop);
  }

  private ChaosOptions options() {
    Set<ChaosFault> kinds =
        (faults == null ? ChaosFault.ids() : faults)
            .stream().map(ChaosFault::parse).collect(Collectors.toSet());
    long chosen = seed == null ? ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE) : seed;
    return new ChaosOptions(chosen, seconds, rate, kinds, confirm, recoverySeconds);
  }
}
