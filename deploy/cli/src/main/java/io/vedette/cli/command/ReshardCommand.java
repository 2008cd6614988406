package io.vedette.cli.command;

import io.vedette.cli.advice.PlacementAdvice;
import io.vedette.cli.advice.SampledCall;
import io.vedette.cli.advice.WorkloadSampling;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.MisplacedKeysException;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.cluster.view.SentinelReport;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The {@code reshard} command: changes the number of shards or the placement rules of a running
 * database, or rebalances its slots.
 */
@Command(
    name = "reshard",
    description =
        "Change the number of shards or the placement rules, or rebalance slots, without downtime.")
final class ReshardCommand implements Callable<Integer> {
  /** Advice is optional in a real reshard, so it must not hold that up. */
  private static final int ADVICE_TIMEOUT_MS = 1_000;

  private static final int DRY_RUN_TIMEOUT_MS = 30_000;

  private static final int MIN_RELIABLE_SAMPLES = 100;

  /** The mutually exclusive options that select the operation. */
  private static final class Operation {
    @Option(names = "--shards", paramLabel = "N", description = "New number of shards.")
    private Integer shards;

    @Option(
        names = "--balance",
        description =
            "Keep the number of shards, and move slots from the largest and busiest shards"
                + " to the others.")
    private boolean balances;

    @Option(
        names = "--cancel",
        description =
            "Cancel resharding. Slots that are only partly copied stay on their current"
                + " shard.")
    private boolean cancels;
  }

  @ArgGroup private Operation operation = new Operation();

  @Option(
      names = "--together",
      paramLabel = "RULE",
      description =
          "Keep the keys with this prefix on one shard, such as rq: or, for one group per queue,"
              + " 'bull:*'. Repeatable; replaces all rules. A change needs one shard, before or"
              + " after resharding.")
  private List<String> rules = new ArrayList<>();

  @Option(names = "--clear-rules", description = "Remove all placement rules.")
  private boolean clearsRules;

  @Option(
      names = "--dry-run",
      description = "Only estimate the share of cross-shard transactions, and suggest rules.")
  private boolean isDryRun;

  @Option(
      names = "--no-wait",
      description = "Return once the last step has begun; use 'status' to follow the progress.")
  private boolean returnsAtOnce;

  @Mixin private ClusterSelection cluster;
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    Optional<KeyPlacement> newPlacement = validate();
    ClusterInventory inventory = cluster.inventory();
    ReshardClient client = new ReshardClient(inventory, System.out::println);
    // The masters check their keys too, but only after the sentinels have created the new shards.
    if (!operation.cancels && !isDryRun) {
      ClusterDocument layout = client.topology();
      if (layout.upgrade().acceptsForeignKeys() || layout.hasMisplacedKeys()) {
        requireNoMisplacedKeys(inventory, layout.misplacedKeys().isPresent());
      }
    }
    try {
      return reshard(inventory, client, newPlacement);
    } catch (MisplacedKeysException e) {
      requireNoMisplacedKeys(inventory, true);
      throw e;
    }
  }

  private static void requireNoMisplacedKeys(ClusterInventory inventory, boolean mastersCheck) {
    MisplacedKeys.requireNone(
        ClusterView.look(inventory), "no slots were moved", mastersCheck, System.out::println);
  }

  private int reshard(
      ClusterInventory inventory, ReshardClient client, Optional<KeyPlacement> newPlacement) {
    long startNs = System.nanoTime();
    if (operation.cancels) {
      client.cancel();
    } else if (operation.balances) {
      Optional<String> balanced = client.balance().map(Refusal::reason);
      if (balanced.isPresent()) {
        System.out.println("no slots to move: " + balanced.get());
        return 0;
      }
    } else {
      advise(inventory, client.topology(), newPlacement);
      if (isDryRun) {
        return 0;
      }
      begin(client, newPlacement);
    }
    if (!returnsAtOnce) {
      if (operation.cancels) {
        client.awaitCancel();
      } else {
        client.await(Objects.requireNonNullElse(operation.shards, 0));
      }
      System.out.printf(Locale.ROOT, "done after %.1f s%n", (System.nanoTime() - startNs) / 1e9);
    }
    return 0;
  }

  /** Checks the options, and returns the new rules; empty if the rules stay. */
  private Optional<KeyPlacement> validate() {
    boolean changesRules = clearsRules || !rules.isEmpty();
    if (operation.balances || operation.cancels) {
      requireUsage(
          !changesRules && !isDryRun,
          "--balance and --cancel cannot be combined with --together, --clear-rules or --dry-run");
    } else if (operation.shards == null) {
      requireUsage(
          changesRules || isDryRun,
          "Specify --shards, --together, --clear-rules, --dry-run, --balance or --cancel");
    } else {
      ClusterException.require(
          operation.shards >= 1 && operation.shards <= Topology.MAX_SHARDS,
          "the number of shards must be between 1 and " + Topology.MAX_SHARDS);
    }
    requireUsage(
        !clearsRules || rules.isEmpty(), "--together and --clear-rules are mutually exclusive");
    try {
      return changesRules ? Optional.of(KeyPlacement.of(rules)) : Optional.empty();
    } catch (IllegalArgumentException e) {
      throw new ClusterException(e.getMessage(), e);
    }
  }

  private void requireUsage(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private void begin(ReshardClient client, Optional<KeyPlacement> newPlacement) {
    if (newPlacement.isEmpty()) {
      client.begin(operation.shards);
    } else if (operation.shards == null) {
      client.setPlacement(newPlacement.get());
    } else {
      client.begin(operation.shards, newPlacement.get());
    }
  }

  private void advise(
      ClusterInventory inventory, ClusterDocument layout, Optional<KeyPlacement> newPlacement) {
    int shards = Objects.requireNonNullElse(operation.shards, Math.max(2, layout.shards().size()));
    if (shards == 1 && !isDryRun) {
      return;
    }
    var sampling =
        new WorkloadSampling(
            inventory, isDryRun ? DRY_RUN_TIMEOUT_MS : ADVICE_TIMEOUT_MS, System.err::println);
    Optional<List<SampledCall>> calls = sampling.fetchCalls();
    if (calls.isEmpty()) {
      ClusterException.require(
          !isDryRun, "--dry-run needs a running proxy, and permission for CLIENT KEY-SAMPLES");
      return;
    }
    var advice = new PlacementAdvice(calls.get(), shards, newPlacement.orElse(layout.placement()));
    if (isDryRun || !calls.get().isEmpty()) {
      advice.forecast().forEach(System.out::println);
    }
    if (isDryRun && calls.get().size() < MIN_RELIABLE_SAMPLES) {
      System.out.println("the sample is small; repeat the dry run while the application is busy");
    }
    if (advice.hasRules()) {
      sampling
          .fetchSizes(
              layout.shards().stream().map(it -> SentinelReport.addressOf(it.master())).toList())
          .flatMap(advice::sizeWarning)
          .ifPresent(System.out::println);
    }
    if (advice.hasSuggestion()
        && newPlacement.isEmpty()
        && (layout.shards().size() > 1 || !isDryRun)) {
      System.out.println(
          "to use those rules later, pass them to 'vedette reshard --shards 1', then add shards again");
    }
  }
}
