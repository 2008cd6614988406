package io.vedette.drill;

import io.vedette.client.ClientAccess;
import io.vedette.client.RespClient;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.check.Check;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.LockTables;
import io.vedette.drill.check.Violation;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Checks that every master empties its lock and commit record tables once the load has stopped. */
final class LockTableProbe {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(15);
  private static final int TIMEOUT_MS = 5_000;
  private static final int POLL_MS = 100;

  private LockTableProbe() {}

  static void run(ClusterView view, Findings findings) {
    long deadlineNanos = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
    ClientAccess access = view.inventory().access();
    for (ShardView shard : view.shards()) {
      Optional<String> problem = inspect(shard, access);
      while (problem.isPresent() && System.nanoTime() - deadlineNanos < 0) {
        PollSleep.ms(POLL_MS);
        problem = inspect(shard, access);
      }
      problem.ifPresent(
          what -> findings.add(new Violation(Check.LOCK_TABLES, shard.name() + " " + what)));
    }
  }

  private static Optional<String> inspect(ShardView shard, ClientAccess access) {
    try (RespClient client = RespClient.connect(shard.master().address(), TIMEOUT_MS, access)) {
      LockTables tables = LockTables.parse(client.require("INFO", "cluster").text());
      return tables.isEmpty()
          ? Optional.empty()
          : Optional.of("still reports " + String.join(", ", tables.lines()));
    } catch (IOException e) {
      return Optional.of("does not answer INFO: " + e.getMessage());
    }
  }
}
