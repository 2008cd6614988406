package io.vedette.cluster.view;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import java.util.List;

/**
 * The state of a shard, as reported by the sentinels and its copies.
 *
 * @param slots as {@code first-last}; empty if unknown
 * @param epoch the configuration epoch of its master
 * @param beforeBytes the master's replication offset before the replicas were queried; {@code
 *     master} is queried after them
 * @param dataBytes size of its keys and values; -1 if unknown
 * @param commandsPerSecond rate of commands on its keys; -1 if unknown
 */
public record ShardView(
    String name,
    String slots,
    long epoch,
    long beforeBytes,
    CopyInfo master,
    List<CopyInfo> replicas,
    long dataBytes,
    long commandsPerSecond) {

  public ShardView {
    replicas = List.copyOf(replicas);
  }

  /**
   * Returns why the shard lacks a serving master or {@code wanted} replicas in sync. A replica is
   * in sync if it follows the master and has reached {@code beforeBytes}.
   */
  public List<Problem> obstacles(int wanted) {
    if (master.isBusy()) {
      return List.of(
          ProblemCode.SCRIPT_BUSY.of(
              name,
              name + ": " + master.address() + " is " + master.role(),
              "send SCRIPT KILL or FUNCTION KILL, or wait for script-timeout-ms"));
    }
    if (!master.isMaster()) {
      String state = master.reachable() ? " is not master yet (" : " does not answer (";
      String cause = name + ": " + master.address() + state + master.role() + ")";
      return List.of(ProblemCode.NO_MASTER.of(name, cause));
    }
    long following = replicas.stream().filter(it -> it.follows() && lagBytes(it) == 0).count();
    long inSync = Math.min(following, master.onlineReplicas());
    String cause = name + ": " + inSync + " of " + wanted + " replicas in sync";
    return inSync < wanted ? List.of(ProblemCode.REPLICA_MISSING.of(name, cause)) : List.of();
  }

  /** Returns the bytes that a replica lacks of what the master had when the survey began. */
  public long lagBytes(CopyInfo replica) {
    return Math.max(0, beforeBytes - replica.offsetBytes());
  }
}
