package io.vedette.node.copy;

import io.vedette.node.engine.Subsystem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists a copy's subsystems in the order in which their hooks run. This is also the order of the
 * fields within a section of INFO.
 */
final class HookOrder {
  private static final Logger LOG = LoggerFactory.getLogger("Node");

  private HookOrder() {}

  static List<Subsystem> of(DataSubsystems data, RoleSubsystems role, CommandSubsystems path) {
    List<Subsystem> all = new ArrayList<>();
    Collections.addAll(all, data.keyspace, data.access, data.clients, data.diagnostics);
    // After a message, confirmation starts its waits, and replication then sends their GETACK.
    Collections.addAll(all, data.confirm, data.replication);
    // At the start, the files continue from the offset that replication has restored.
    Collections.addAll(all, data.snapshot, data.aof, data.lostWrites);
    // The backlog directly follows the lost writes, so that both see the same offset in a tick.
    role.cluster().ifPresent(it -> all.add(it.backlog));
    Collections.addAll(all, data.replacedFiles, data.recovery, data.memory, data.debug);
    Collections.addAll(all, data.pubSub, data.tracking, data.shutdown);
    // A copy takes its role only after its history is restored and its files are open.
    switch (role) {
      case RoleSubsystems.Standalone it -> all.add(it.subsystem());
      case ClusterRole it -> {
        // In a tick, the conditions are updated before control reports them.
        Collections.addAll(all, it.conditions, it.control, it.slots);
        // A demotion ends the transactions before the command path releases blocked clients.
        ClusterCommandSubsystems cluster = path.cluster.orElseThrow();
        Collections.addAll(all, cluster.redisCluster, cluster.transactions);
        Collections.addAll(all, it.damagedFiles, it.drill, it.databaseConfig);
      }
    }
    // The serving state resumes clients, so it follows the hooks that can end a hold.
    Collections.addAll(all, path.state, path.pipeline, path.script, path.server);
    path.cluster.ifPresent(it ->
        Collections.addAll(all, it.exactlyOnce, it.scriptFailover, it.site, it.cuts, it.verify));
    data.environment
        .membership()
        .ifPresent(it -> all.add(new ServingLog(it.shard(), data.copy, LOG::warn)));
    return all;
  }
}
