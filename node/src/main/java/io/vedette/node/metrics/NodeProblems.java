package io.vedette.node.metrics;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.topology.SiteRole;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the problems of a node's copies that its heartbeats do not show. */
public final class NodeProblems {
  private static final double MIB = 1 << 20;

  private NodeProblems() {}

  public static List<Problem> of(String node, List<CopyStatsSnapshot> copies) {
    Stream<Problem> ofCopies =
        copies.stream()
            .flatMap(copy ->
                Stream.of(checkDisk(node, copy), checkCopies(copy), check(node, copy))
                    .flatMap(Optional::stream));
    return Stream.concat(
            ofCopies, copies.stream().limit(1).flatMap(it -> checkSpace(node, it).stream()))
        .toList();
  }

  private static Optional<Problem> checkSpace(String node, CopyStatsSnapshot process) {
    double freeBytes = process.number("disk_free");
    double neededBytes = process.number("disk_needed");
    double hourlyBytes = process.number("disk_hourly_loss");
    if (freeBytes >= Math.max(neededBytes, hourlyBytes)) {
      return Optional.empty();
    }
    String reason =
        freeBytes < neededBytes
            ? "but its next rewrite or snapshot may need " + Math.round(neededBytes / MIB) + " MB"
            : "and will be full in about "
                + Math.round(Math.ceil(60 * freeBytes / hourlyBytes))
                + " min at the present rate";
    return Optional.of(
        ProblemCode.DISK_SPACE_LOW.of(
            node,
            "the disk of " + node + " has " + Math.round(freeBytes / MIB) + " MB free, " + reason));
  }

  private static Optional<Problem> checkCopies(CopyStatsSnapshot copy) {
    String cause = copy.shard() + ": " + copy.text("verify_last_summary");
    return Optional.of(ProblemCode.COPIES_DIFFER.of(copy.shard(), cause))
        .filter(_ -> copy.isMaster() && copy.number("verify_copies_differ") != 0);
  }

  private static Optional<Problem> checkDisk(String node, CopyStatsSnapshot copy) {
    String error = copy.text("disk_error");
    String title = copy.shard() + ": the disk of " + node;
    if (error.contains("No space left") || error.contains("quota exceeded")) {
      return Optional.of(
          ProblemCode.DISK_FAILED.of(
              node,
              title + " is full",
              "free space on the disk of the node's 'dir', or enlarge it"));
    }
    return error.isEmpty()
        ? Optional.empty()
        : Optional.of(ProblemCode.DISK_FAILED.of(node, title + " fails (" + error + ")"));
  }

  private static Optional<Problem> check(String node, CopyStatsSnapshot copy) {
    String script = copy.text("overdue_script");
    if (!script.isEmpty()) {
      return Optional.of(
          ProblemCode.SCRIPT_TIMEOUT.of(
              copy.shard(), copy.shard() + " on " + node + ": " + script));
    }
    String running = copy.text("long_script");
    if (copy.isMaster() && !running.isEmpty()) {
      return Optional.of(
          ProblemCode.SCRIPT_BUSY.of(copy.shard(), copy.shard() + " on " + node + ": " + running));
    }
    // A copy without a lease may not be the master anymore. The sentinels know whether it is.
    if (copy.isMaster() && copy.problem().isEmpty()) {
      return checkMaster(copy);
    }
    return copy.problem()
        .filter(CopyProblem.FILES_DAMAGED::equals)
        .map(it -> ProblemCode.FILES_DAMAGED.of(node, it.describe(copy.shard()) + " on " + node));
  }

  private static Optional<Problem> checkMaster(CopyStatsSnapshot master) {
    String shard = master.shard();
    String refusal = master.text("write_refusal");
    // The sentinels know whether a handover or a lease's renewal takes too long.
    boolean isRoleRefusal = ErrorCode.startOf(refusal).equals(Optional.of(ErrorCode.READONLY));
    if (!refusal.isEmpty()
        && !isRoleRefusal
        && !refusal.equals(SiteRole.STANDBY.writeRefusal().reply())) {
      return Optional.of(ProblemCode.WRITES_REFUSED.of(shard, shard + ": " + refusal));
    }
    if (master.number("lacks_memory") != 0) {
      return Optional.of(
          ProblemCode.WRITES_REFUSED.of(
              shard,
              shard + ": the master is out of memory",
              "add memory, or set an eviction policy"));
    }
    if (master.number("writes_paused") != 0) {
      return Optional.of(
          ProblemCode.WRITES_PAUSED.of(shard, shard + ": CLIENT PAUSE holds the writes"));
    }
    return master.number("confirm_from_memory") != 0
        ? Optional.of(
            ProblemCode.AOF_INCOMPLETE.of(
                shard,
                shard
                    + ": a crash can lose writes, because copies that are still creating their"
                    + " append-only file confirm them"))
        : Optional.empty();
  }
}
