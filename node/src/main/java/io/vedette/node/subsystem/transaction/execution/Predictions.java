package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.Action.Execute;
import io.vedette.node.subsystem.transaction.message.ActionResult.Executed;
import io.vedette.node.subsystem.transaction.message.Call;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The results of commands that participants have executed before the script issued them.
 *
 * <p>A script's command uses a result only if it equals the next predicted command on its key, so a
 * wrong prediction never changes a reply. Its effects are not committed either. They stay in the
 * participant's private versions, which must be rebuilt before the script uses that key there.
 */
final class Predictions {

  private static final class Prediction {
    private final Call call;
    private final RemoteBranch branch;

    /** Null if the participant has skipped the command. */
    private Executed result;

    Prediction(Call call, RemoteBranch branch) {
      this.call = call;
      this.branch = branch;
    }

    boolean hasEffects() {
      return result != null && !result.effects().isEmpty();
    }
  }

  private final Map<String, ArrayDeque<Prediction>> byKey = new HashMap<>();
  private int usedCount;
  private boolean hasDiscardedEffects;

  /** Returns the keys that have predictions. */
  Set<String> keys() {
    return byKey.keySet();
  }

  /** Queues a command with one key. The caller must await its result. */
  void add(RemoteBranch branch, TransactionCommand command) {
    Prediction prediction = new Prediction(command.call(), branch);
    String key = command.keys().getFirst();
    byKey.computeIfAbsent(key, _ -> new ArrayDeque<>(1)).add(prediction);
    branch.lock(key);
    branch.add(
        new Execute(command.call(), List.of(), true),
        result -> prediction.result = result instanceof Executed executed ? executed : null);
  }

  /** Returns and consumes the result of a command; null if it was not predicted. */
  Executed take(TransactionCommand command) {
    ArrayDeque<Prediction> queue =
        byKey.isEmpty() || command.keys().size() != 1 ? null : byKey.get(command.keys().getFirst());
    while (queue != null && !queue.isEmpty()) {
      Prediction next = queue.element();
      boolean isMatch = next.result != null && next.call.isSameAs(command.call());
      if (!isMatch && next.hasEffects()) {
        return null;
      }
      queue.remove();
      if (queue.isEmpty()) {
        byKey.remove(command.keys().getFirst());
      }
      if (isMatch) {
        usedCount++;
        return next.result;
      }
    }
    return null;
  }

  /**
   * Drops the predictions for a key; returns whether they have changed the key's private version.
   */
  boolean discard(String key) {
    ArrayDeque<Prediction> queue = byKey.isEmpty() ? null : byKey.remove(key);
    boolean hasEffects = queue != null && queue.stream().anyMatch(Prediction::hasEffects);
    hasDiscardedEffects |= hasEffects;
    return hasEffects;
  }

  /** Like {@link #discard(String)}, for all keys of a participant. */
  boolean discard(RemoteBranch branch) {
    boolean hasEffects = false;
    for (String key : List.copyOf(byKey.keySet())) {
      if (byKey.get(key).element().branch == branch) {
        hasEffects |= discard(key);
      }
    }
    return hasEffects;
  }

  /** Whether a predicted write has been wrong. */
  boolean hasDiscardedEffects() {
    return hasDiscardedEffects;
  }

  /** Returns how many predictions were right so far. */
  int usedCount() {
    return usedCount;
  }
}
