package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.store.command.CommandError;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.LockScope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides where each step of a transaction runs, and what each shard locks and ships.
 *
 * <p>A step that one participant can execute alone is sent there. Every other step runs on the
 * coordinator, which needs the values of its keys. A step that shares a key with such a step runs
 * on the coordinator too, so the two groups never depend on each other. A script with a {@link
 * KeyQuery} shares every key.
 */
final class TransactionPlan {
  /** What one shard contributes. */
  static final class Share {
    private final Set<String> keys = new LinkedHashSet<>();

    /** The keys that steps on the coordinator use; true where the type is enough. */
    private final Map<DatabaseKey, Boolean> values = new LinkedHashMap<>();

    private boolean isWatched;

    Map<DatabaseKey, Boolean> values() {
      return values;
    }

    boolean isWatched() {
      return isWatched;
    }
  }

  private final TransactionSteps steps;
  private final boolean[] isOnCoordinator;

  /** Sorted by name: locks are taken in this order, which prevents deadlock. */
  private final SortedMap<String, Share> shares = new TreeMap<>();

  /**
   * Makes a plan; throws {@link CommandError} if the commands cannot be combined.
   *
   * @param self the coordinator's shard
   * @param undeclared keys that earlier runs have shown to be needed
   */
  TransactionPlan(
      TransactionSteps steps,
      String self,
      Collection<DatabaseKey> undeclared,
      List<String> watched) {
    this.steps = steps;
    this.isOnCoordinator = new boolean[steps.all().size()];
    placeSteps(self, undeclared);
    for (int i = 0; i < isOnCoordinator.length; i++) {
      TransactionStep step = steps.all().get(i);
      if (step.shard() != null) {
        share(step.shard());
      }
      for (String key : step.keys()) {
        Share share = share(step.shard() != null ? step.shard() : steps.ownerOf(key));
        share.keys.add(key);
        if (isOnCoordinator[i]) {
          share.values.put(new DatabaseKey(step.database(), key), isTypeEnough(step, key));
        } else if (steps.isSplitGroupRead()) {
          share.values.put(new DatabaseKey(step.database(), key), true);
        }
      }
    }
    for (DatabaseKey key : undeclared) {
      Share share = share(steps.ownerOf(key.name()));
      share.keys.add(key.name());
      share.values.put(key, false);
    }
    for (String key : watched) {
      Share share = share(steps.ownerOf(key));
      share.keys.add(key);
      share.isWatched = true;
    }
    if (!steps.queries().isEmpty()) {
      steps.shardsWithSlots().forEach(this::share);
    }
    if (steps.needsAllShards() && shares.size() > 1) {
      checkAllShardSteps(self);
    }
  }

  private Share share(String shard) {
    return shares.computeIfAbsent(shard, _ -> new Share());
  }

  private void placeSteps(String self, Collection<DatabaseKey> undeclared) {
    Set<String> shipped = new HashSet<>();
    undeclared.forEach(key -> shipped.add(key.name()));
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = false;
      for (int i = 0; i < isOnCoordinator.length; i++) {
        TransactionStep step = steps.all().get(i);
        if (isOnCoordinator[i]) {
          continue;
        }
        if (self.equals(step.shard())) {
          isOnCoordinator[i] = true;
        } else if (step.shard() == null
            || !steps.queries().isEmpty() && !step.keys().isEmpty()
            || !shipped.isEmpty() && step.keys().stream().anyMatch(shipped::contains)) {
          isOnCoordinator[i] = true;
          hasGrown |= shipped.addAll(step.keys());
        }
      }
    }
  }

  /**
   * Whether only the key's type must be shipped, not its value. That is so for the destination of
   * LMOVE or SMOVE, unless another step or a script may use the key too.
   */
  private boolean isTypeEnough(TransactionStep step, String key) {
    return step.isElementMove()
        && !steps.hasUndeclaredKeys()
        && !key.equals(step.keys().getFirst())
        && steps.all().stream().noneMatch(other -> other != step && other.keys().contains(key));
  }

  /**
   * Rejects a command over all keys, such as FLUSHDB, if the transaction may ship keys. Such a
   * command cannot be rolled back, and cannot run while other shards' keys are here.
   */
  private void checkAllShardSteps(String self) {
    boolean mayShip =
        steps.hasUndeclaredKeys()
            || shares.entrySet().stream()
                .anyMatch(each -> !each.getKey().equals(self) && !each.getValue().values.isEmpty());
    for (TransactionStep step : mayShip ? steps.all() : List.<TransactionStep>of()) {
      CommandSpec spec = step.spec();
      if (step.keys().isEmpty() && (spec.isForAllKeys() || spec.isWrite())) {
        throw new CommandError(
            "EXECABORT Transaction discarded because of: with several shards, "
                + spec.name().toUpperCase(Locale.ROOT).replace('|', ' ')
                + " cannot be combined with a script, SORT, or a command that moves data between shards");
      }
    }
  }

  boolean isOnCoordinator(int step) {
    return isOnCoordinator[step];
  }

  /** Returns the shards to lock, in order. */
  List<String> shards() {
    return new ArrayList<>(shares.keySet());
  }

  long watchedShardCount() {
    return shares.values().stream().filter(Share::isWatched).count();
  }

  /** Returns what a shard contributes; null if it does not participate. */
  Share shareOf(String shard) {
    return shares.get(shard);
  }

  LockScope scopeOf(String shard) {
    return steps.needsAllShards()
        ? LockScope.wholeShard(steps.isWrite())
        : new LockScope(shares.get(shard).keys, steps.isWrite());
  }
}
