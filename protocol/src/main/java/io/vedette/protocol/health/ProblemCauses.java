package io.vedette.protocol.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Links each problem to the one that has caused it, by their codes and subjects.
 *
 * @param nodesByShard the names of the nodes that host each shard's copies, the master's first
 */
public record ProblemCauses(
    Map<String, List<String>> nodesByShard, List<String> sentinels, List<String> proxies) {
  /** Ends the text of the only refusal of writes that a lost quorum explains. */
  public static final String NO_LEASE = " has no lease";

  /** Returns the problems in {@link Problem#ordered} form, with {@link Problem#causedBy} set. */
  public List<Problem> link(List<Problem> problems) {
    List<Problem> ordered = Problem.ordered(problems);
    return ordered.stream()
        .map(it -> new Problem(it.code(), it.subject(), it.cause(), it.remedy(), find(it, ordered)))
        .toList();
  }

  /** A cause has an earlier code than its effect, so the links form no cycle. */
  private Optional<Problem.Key> find(Problem effect, List<Problem> ordered) {
    return ordered.stream()
        .takeWhile(it -> it.code() != effect.code())
        .filter(it -> causes(it, effect))
        .map(Problem::key)
        .findFirst();
  }

  private boolean causes(Problem cause, Problem effect) {
    ProblemCode code = cause.code();
    boolean isLost =
        switch (code) {
          case DISK_FAILED, FILES_DAMAGED, PROCESS_DOWN, PROCESS_STUCK, PROCESS_REFUSED -> true;
          default -> false;
        };
    boolean isSame = cause.subject().equals(effect.subject());
    List<String> hosts = nodesByShard.getOrDefault(effect.subject(), List.of());
    boolean isMasterHost = hosts.indexOf(cause.subject()) == 0;
    boolean isSentinelLost = isLost && sentinels.contains(cause.subject());
    boolean isQuorumLost = code == ProblemCode.NO_QUORUM;
    return switch (effect.code()) {
      case ELECTION_BLOCKED,
          NO_MAJORITY,
          TOO_FEW_COPIES,
          REPLICA_EXCLUDED,
          REPLICA_MISSING,
          MIGRATION_STALLED ->
          isLost && hosts.contains(cause.subject());
      case MASTER_CUT_OFF -> isLost && isMasterHost;
      case NO_MASTER -> isLost && isMasterHost || isQuorumLost || isSame && isCritical(cause);
      case WRITES_REFUSED ->
          code == ProblemCode.DISK_FAILED && isMasterHost
              || isQuorumLost && effect.cause().endsWith(NO_LEASE);
      case NO_QUORUM -> isSentinelLost;
      case NO_FAILOVER, NO_TOPOLOGY -> isQuorumLost || isSentinelLost && isAboutCluster(effect);
      case NO_PROXY -> code == ProblemCode.PROCESS_DOWN && proxies.contains(cause.subject());
      case BACKUP_FAILING -> isQuorumLost;
      case ZONE_AT_RISK ->
          isQuorumLost
              || isSentinelLost
              || isLost
                  && nodesByShard.values().stream().anyMatch(it -> it.contains(cause.subject()));
      case COMMANDS_FAILING ->
          isCritical(cause)
              && (isSame || isMasterHost || isAboutCluster(cause) || isAboutCluster(effect));
      case NO_HEARTBEATS -> isLost && isSame;
      case PROBE_FAILED ->
          isLost && isSame
              || isQuorumLost && nodesByShard.containsKey(effect.subject())
              || (code == ProblemCode.NO_MASTER || code == ProblemCode.NO_TOPOLOGY)
                  && proxies.contains(effect.subject());
      default -> false;
    };
  }

  private static boolean isCritical(Problem problem) {
    return problem.severity() == Severity.CRITICAL;
  }

  private static boolean isAboutCluster(Problem problem) {
    return problem.subject().equals(Problem.CLUSTER);
  }
}
