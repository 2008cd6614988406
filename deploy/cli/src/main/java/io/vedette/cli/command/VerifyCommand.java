package io.vedette.cli.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.VerifyClient;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.health.Verification.Outcome;
import io.vedette.runtime.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code verify} command: compares the copies of each shard, and repairs one on request. */
@Command(
    name = "verify",
    description = {
      "Check that the copies of each shard agree, and that their append-only files would load.",
      "Exits with 1 after a difference or a damaged file, and with 2 if it could not compare."
    })
final class VerifyCommand implements Callable<Integer> {
  private static final int NOT_COMPARED = 2;

  @Option(names = "--shard", paramLabel = "NAME", description = "Check only this shard.")
  private String shard;

  @Option(
      names = "--repair",
      paramLabel = "NODE",
      description = "Resync this node's copies that differ. Each keeps its old files.")
  private String node;

  @Option(
      names = "--force",
      description = "With --repair: replace a master, or a copy that no two others outvote.")
  private boolean isForced;

  @Option(
      names = "--retry",
      paramLabel = "SECONDS",
      description = "How long to retry a shard that cannot be compared (default: 30).")
  private int retrySeconds = 30;

  @Option(names = "--json", description = "Print the results as a JSON array.")
  private boolean isJson;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    List<Verification> results = new ArrayList<>();
    try {
      run(results);
    } catch (ClusterException e) {
      e.report();
      results.add(Verification.impossible(shard == null ? "" : shard, e.getMessage()));
    }
    if (isJson) {
      System.out.println(Json.write(results));
    }
    if (results.stream().anyMatch(it -> it.outcome().isFault())) {
      return 1;
    }
    return results.stream().allMatch(it -> it.outcome() == Outcome.OK) ? 0 : NOT_COMPARED;
  }

  private void run(List<Verification> results) {
    ClusterException.require(node != null || !isForced, "--force needs --repair NODE");
    ClusterException.require(retrySeconds >= 0, "--retry must not be negative");
    ClusterInventory inventory = cluster.inventory();
    ClusterException.require(
        node == null
            || inventory.members(ProcessRole.NODE).stream().anyMatch(it -> it.name().equals(node)),
        "no node is named " + node + "; 'vedette status' lists the nodes");
    VerifyClient client =
        new VerifyClient(inventory, Duration.ofSeconds(retrySeconds), System.err::println);
    List<String> shards = shard == null ? client.shards() : List.of(shard);
    ClusterException.require(!shards.isEmpty(), "the cluster has no shards yet");
    for (String name : shards) {
      results.add(print(client.verify(name)));
      if (node != null && differsAcrossLink(results.getLast(), node)) {
        Optional<String> refusal = refusal(results.getLast(), node, isForced);
        if (refusal.isPresent()) {
          System.err.println("vedette: " + name + " is not repaired: " + refusal.get());
        } else {
          client.repair(results.getLast(), node);
          results.set(results.size() - 1, print(client.verify(name)));
        }
      }
    }
  }

  private Verification print(Verification result) {
    if (!isJson) {
      System.out.println(result.shard() + "  " + result.summary());
      result.differingKeys().forEach(key -> System.out.println("  " + key));
    }
    return result;
  }

  /** Whether a resync can change the node's data: it may differ from its master or successor. */
  static boolean differsAcrossLink(Verification result, String node) {
    return result.differing().contains(node)
        || result.agreeing().contains(node)
            && !result.differing().isEmpty()
            && (node.equals(result.master()) || result.differing().contains(result.master()));
  }

  /** Returns why the node's copy must not be replaced; empty if it may be. */
  static Optional<String> refusal(Verification result, String node, boolean isForced) {
    boolean isOutvoted = result.differing().equals(List.of(node)) && result.agreeing().size() > 1;
    boolean isOneOfTwo = result.agreeing().size() + result.differing().size() == 2;
    if (!result.notCompared().isEmpty()) {
      return Optional.of("not all copies were compared");
    } else if (node.equals(result.master()) && !isOutvoted && !isOneOfTwo) {
      return Optional.of(node + " is the master, and the replicas do not agree");
    } else if (isForced || isOutvoted && !node.equals(result.master())) {
      return Optional.empty();
    }
    String doubt =
        node.equals(result.master())
            ? node + " is the master, and may have writes that the replicas lack"
            : "the other copies do not prove that " + node + " is the wrong one";
    return Optional.of(doubt + "; compare the keys, and add --force to replace its data");
  }
}
