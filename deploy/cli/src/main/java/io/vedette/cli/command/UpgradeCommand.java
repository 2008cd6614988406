package io.vedette.cli.command;

import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.text.TextTable;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.UpgradeClient;
import io.vedette.protocol.status.UpgradeView;
import io.vedette.protocol.topology.SentinelGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code upgrade} commands, which control the feature level and adopt new defaults. */
@Command(
    name = "upgrade",
    description = "Keep a rollback possible, finish a rolling upgrade, or adopt safer defaults.",
    subcommands = {
      UpgradeCommand.Hold.class,
      UpgradeCommand.Finish.class,
      UpgradeCommand.Defaults.class
    })
final class UpgradeCommand implements Runnable {
  private static final int TIMEOUT_MS = 30_000;

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "specify hold, finish or defaults");
  }

  private static UpgradeClient client(ClusterInventory inventory) {
    return new UpgradeClient(
        inventory, Timeout.atMost(Duration.ofMillis(TIMEOUT_MS)), System.out::println);
  }

  @Command(
      name = "hold",
      description =
          "Keep the feature level, so that every process can go back to the previous release.")
  static final class Hold implements Runnable {
    @Mixin private ClusterSelection cluster;

    @Override
    public void run() {
      UpgradeView view = client(cluster.inventory()).hold();
      System.out.println(view.summary());
      System.out.println(
          (view.isRaisePending() ? "The level stays" : "The next upgrade keeps this level")
              + " until you run 'vedette upgrade finish'.");
    }
  }

  @Command(
      name = "finish",
      description =
          "End a hold, and wait until the feature level is raised. This prevents a rollback.")
  static final class Finish implements Runnable {
    @Mixin private ClusterSelection cluster;

    @Override
    public void run() {
      UpgradeView view = client(cluster.inventory()).finish();
      System.out.println(view.summary());
      if (view.isRaisePending()) {
        throw new ClusterException(
            "the hold has ended, and the sentinels raise the level as soon as they can. They are waiting because "
                + (view.waitingFor().isEmpty()
                    ? "they cannot commit a change"
                    : String.join("; ", view.waitingFor()))
                + ". To keep a rollback possible, run 'vedette upgrade hold' again");
      }
    }
  }

  @Command(
      name = "defaults",
      description =
          "Show the safer defaults of a new cluster that this one lacks, and apply them with --yes.")
  static final class Defaults implements Callable<Integer> {
    /** The effects of the defaults, in the order in which to apply them. */
    private static final List<Map.Entry<String, String>> EFFECTS =
        List.of(
            Map.entry("appendonly", "every copy writes an append-only file; needs disk space"),
            Map.entry(
                "confirm-writes",
                "no failover loses an acknowledged write; writes wait for the replicas"),
            Map.entry(
                "majority-election-after-milliseconds",
                "after a crash of most copies, a shard stops waiting for the absent ones"),
            Map.entry(
                SentinelGroup.SCRIPT_TIMEOUT,
                "a script that runs longer is killed, or its master is replaced"),
            Map.entry(
                SentinelGroup.REDIRECT_FOREIGN_KEYS,
                "a shard's own port answers MOVED to the keys of other shards"));

    @Parameters(paramLabel = "DIRECTIVE", description = "Only these directives (default: all).")
    private List<String> directives = List.of();

    @Option(names = "--yes", description = "Apply the defaults.")
    private boolean isConfirmed;

    @Mixin private ClusterSelection cluster;

    @Override
    public Integer call() {
      List<String> known = EFFECTS.stream().map(Map.Entry::getKey).toList();
      for (String directive : directives) {
        if (!known.contains(directive)) {
          throw new ClusterException(
              "'" + directive + "' has no safer default; choose from " + String.join(", ", known));
        }
      }
      ClusterInventory inventory = cluster.inventory();
      UpgradeClient sentinels = client(inventory);
      UpgradeView view = sentinels.view();
      Address address =
          ClusterView.look(inventory)
              .proxy()
              .orElseThrow(() -> new ClusterException("no proxy is known; start one first"));
      try (RespClient proxy = RespClient.connect(address, TIMEOUT_MS, inventory.access())) {
        Map<String, String> missing = new HashMap<>();
        view.missingDefaults().forEach((name, value) -> missing.put(name, value.toString()));
        for (Setting safe : DurabilityPreset.SAFE.settings()) {
          // Any other value is the operator's own choice.
          if (proxy.require("CONFIG", "GET", safe.directive()).items().getLast().is("no")) {
            missing.put(safe.directive(), safe.value());
          }
        }
        if (view.acceptsForeignKeys()) {
          missing.put(SentinelGroup.REDIRECT_FOREIGN_KEYS, "yes");
        }
        missing.keySet().retainAll(directives.isEmpty() ? known : directives);
        List<List<String>> rows =
            new ArrayList<>(List.of(List.of("DIRECTIVE", "DEFAULT", "EFFECT")));
        EFFECTS.stream()
            .filter(it -> missing.containsKey(it.getKey()))
            .forEach(it -> rows.add(List.of(it.getKey(), missing.get(it.getKey()), it.getValue())));
        if (missing.isEmpty()) {
          System.out.println(
              directives.isEmpty()
                  ? "No default is missing."
                  : "Already set, and not changed: " + String.join(", ", directives));
          return 0;
        }
        System.out.print(TextTable.draw(rows));
        if (!isConfirmed) {
          System.out.println(
              "Nothing was changed. Apply these with --yes, or name the ones that you want."
                  + (missing.containsKey("appendonly") || missing.containsKey("confirm-writes")
                      ? " A cache needs neither appendonly nor confirm-writes."
                      : ""));
          return 0;
        }
        for (String directive : known.stream().filter(missing::containsKey).toList()) {
          if (directive.equals(SentinelGroup.SCRIPT_TIMEOUT)) {
            sentinels.limitScripts();
          } else if (view.missingDefaults().containsKey(directive)) {
            sentinels.addDefaults();
          } else if (directive.equals(SentinelGroup.REDIRECT_FOREIGN_KEYS)) {
            MisplacedKeys.requireNone(
                ClusterView.look(inventory),
                directive + " was not applied",
                false,
                System.out::println);
            sentinels.redirectForeignKeys();
          } else {
            proxy.require("CONFIG", "SET", directive, missing.get(directive));
          }
          System.out.println("applied: " + directive + " " + missing.get(directive));
        }
        return 0;
      } catch (IOException e) {
        throw new ClusterException("proxy at " + address + ": " + e.getMessage());
      }
    }
  }
}
