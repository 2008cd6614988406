package io.vedette.cli.command;

import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.protocol.resp.Refusal;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code reshard} command: changes the number of shards of a running database, or rebalances
 * its slots.
 */
@Command(
    name = "reshard",
    description = "Change the number of shards, or rebalance slots, without downtime.")
final class ReshardCommand implements Callable<Integer> {
  /** The mutually exclusive options that select the operation. */
  private static final class Wish {
    @Option(names = "--shards", paramLabel = "N", description = "New number of shards.")
    private int shards;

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

  @ArgGroup(exclusive = true, multiplicity = "1")
  private Wish reshardTarget;

  @Option(
      names = "--no-wait",
      description = "Return immediately; use 'status' to follow the progress.")
  private boolean returnsAtOnce;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    ReshardClient moves = new ReshardClient(cluster.inventory(), System.out::println);
    long startNs = System.nanoTime();
    if (reshardTarget.cancels) {
      moves.cancel();
    } else if (reshardTarget.balances) {
      Optional<String> balanced = moves.balance().map(Refusal::reason);
      if (balanced.isPresent()) {
        System.out.println("no slots to move: " + balanced.get());
        return 0;
      }
    } else {
      moves.begin(reshardTarget.shards);
    }
    if (!returnsAtOnce) {
      moves.await(reshardTarget.shards);
      System.out.printf(Locale.ROOT, "done after %.1f s%n", (System.nanoTime() - startNs) / 1e9);
    }
    return 0;
  }
}
