package io.vedette.node.metrics;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.topology.SiteRole;
import java.util.List;
import java.util.Optional;

/** Reports why a node's masters execute no writes, which its heartbeats do not show. */
public final class MasterProblems {
  private MasterProblems() {}

  public static List<Problem> of(List<CopyStatsSnapshot> copies) {
    // A copy without a lease may not be the master anymore. The sentinels know whether it is.
    return copies.stream()
        .filter(copy -> copy.isMaster() && copy.problem().isEmpty())
        .flatMap(master -> check(master).stream())
        .toList();
  }

  private static Optional<Problem> check(CopyStatsSnapshot master) {
    String shard = master.shard();
    String refusal = master.text("write_refusal");
    if (!refusal.isEmpty() && !refusal.equals(SiteRole.STANDBY.writeRefusal().reply())) {
      return Optional.of(ProblemCode.WRITES_REFUSED.of(shard, shard + ": " + refusal));
    }
    if (master.number("lacks_memory") != 0) {
      return Optional.of(
          ProblemCode.WRITES_REFUSED.of(
              shard,
              shard + ": the master is out of memory",
              "add memory, or set an eviction policy"));
    }
    return master.number("writes_paused") != 0
        ? Optional.of(
            ProblemCode.WRITES_PAUSED.of(shard, shard + ": CLIENT PAUSE holds the writes"))
        : Optional.empty();
  }
}
