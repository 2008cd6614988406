package io.vedette.drill.fault;

import io.vedette.cluster.ClusterException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A kind of fault in the chaos drill. */
public enum ChaosFault {
  /** SIGKILL for the node of a master, then a restart. */
  KILL_NODE,
  /** SIGSTOP for the node of a master, then SIGCONT. */
  PAUSE_NODE,
  /** A planned change of master. */
  HANDOVER,
  /** SIGSTOP for the proxy, then SIGCONT. */
  PAUSE_PROXY,
  /** SIGKILL for the proxy, then a restart. */
  KILL_PROXY,
  /** An unreachable {@code min-replicas-to-write} on the node of a master. */
  REFUSE_WRITES,
  /** {@code CLIENT PAUSE WRITE} on a master. */
  PAUSE_WRITES,
  /** One more shard, then the original number again. */
  RESHARD,
  /** SIGKILL for all nodes at once, then a restart. */
  KILL_ALL_NODES,
  /** SIGSTOP for the nodes and sentinels in a master's zone, then SIGKILL and a restart. */
  LOSE_ZONE,
  /** SIGSTOP for all sentinels, then SIGCONT. */
  PAUSE_SENTINELS;

  /** The name on the command line. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static List<String> ids() {
    return Arrays.stream(values()).map(ChaosFault::id).toList();
  }

  public static ChaosFault parse(String id) {
    int index = ids().indexOf(id);
    if (index < 0) {
      throw new ClusterException(
          "unknown fault '" + id + "' in --faults; choose from " + String.join(", ", ids()));
    }
    return values()[index];
  }

  /** Whether every shard keeps its master and all its copies. Such faults can overlap safely. */
  boolean canOverlap() {
    return this == PAUSE_PROXY
        || this == KILL_PROXY
        || this == REFUSE_WRITES
        || this == PAUSE_WRITES;
  }

  /** Whether the fault lasts until it is healed, as opposed to completing by itself. */
  boolean isHeld() {
    return this != HANDOVER && this != RESHARD;
  }
}
