package io.vedette.node.proxy.upstream.queue;

import java.util.HashMap;
import java.util.Map;

/**
 * Summarizes a client's unanswered commands up to some position, so that {@link
 * CommandEffect#dependsOn} is applied to each effect once instead of to each command.
 */
final class EarlierCommands {
  private static final CommandEffect[] EFFECTS = CommandEffect.values();

  /**
   * Stands for commands that are held or on different connections, so that none can follow them
   * all.
   */
  private static final Object NO_SINGLE_CARRIER = new Object();

  /** By effect, the carrier of all commands; null if there is no command. */
  private final Object[] onAllShards = new Object[EFFECTS.length];

  private final Map<Integer, Object[]> byShard = new HashMap<>();

  void add(PendingCommand command) {
    // A blocked command has taken its place in the master's order.
    if (command.state() != CommandState.BLOCKED) {
      add(command, onAllShards);
      add(command, onShardOf(command));
    }
  }

  private static void add(PendingCommand command, Object[] carriers) {
    int effect = command.route().effect().ordinal();
    Carrier carrier = command.route().carrier();
    boolean isSingle =
        command.isCarried() && (carriers[effect] == null || carriers[effect] == carrier);
    carriers[effect] = isSingle ? carrier : NO_SINGLE_CARRIER;
  }

  private Object[] onShardOf(PendingCommand command) {
    return byShard.computeIfAbsent(command.route().shard(), _ -> new Object[EFFECTS.length]);
  }

  /** Whether a command could overtake one that it depends on, if it started now. */
  boolean mustDelay(PendingCommand later) {
    CommandRoute route = later.route();
    Carrier carrier = route.needsSeveralShards() ? null : route.carrier();
    Object[] onSameShard = onShardOf(later);
    for (CommandEffect earlier : EFFECTS) {
      boolean isAcrossShards =
          route.effect().dependsOn(earlier, false) || route.isOrdered() && !earlier.isOnlyMessage();
      if (isAcrossShards || route.effect().dependsOn(earlier, true)) {
        Object[] relevant = isAcrossShards ? onAllShards : onSameShard;
        if (relevant[earlier.ordinal()] != null && relevant[earlier.ordinal()] != carrier) {
          return true;
        }
      }
    }
    return false;
  }
}
