package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.ScriptHost;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides when to predict a script's next commands, so that a loop over many remote keys shares its
 * round trips. A prediction replays the script so far, so it is made only after the script has
 * spent about as much time waiting.
 */
final class ReadAhead {
  private static final int FIRST_WAITS = 8;
  private static final int FIRST_WINDOW = 1024;
  private static final int MAX_WINDOW = 32 * 1024;

  /**
   * The number of commands that can be replayed during one round trip on loopback, or in 0.1 ms.
   */
  private static final int REPLAYED_PER_WAIT = 500;

  private final CommandDispatcher dispatcher;
  private final LongSupplier roundTripMs;
  private int minWaits = FIRST_WAITS;
  private int window = FIRST_WINDOW;
  private long waits;
  private int predicted;
  private int usedBefore;
  private boolean isEvaluated = true;

  ReadAhead(CommandDispatcher dispatcher, LongSupplier roundTripMs) {
    this.dispatcher = dispatcher;
    this.roundTripMs = roundTripMs;
  }

  /** Called before the script waits for a reply. Returns whether it has queued predictions. */
  boolean beforeWait(ScriptHost.Predictor predictor) {
    if (!isEvaluated) {
      evaluatePredictions();
    }
    long affordable = ++waits * REPLAYED_PER_WAIT * (1 + 10 * roundTripMs.getAsLong());
    int replayed = predictor.replayedCommands();
    if (waits < minWaits || replayed < 0 || replayed > affordable) {
      return false;
    }
    // A key that has predictions left would get the same commands a second time.
    Set<String> skipped = Set.copyOf(dispatcher.predictions.keys());
    waits = 0;
    predicted = 0;
    isEvaluated = false;
    usedBefore = dispatcher.predictions.usedCount();
    predictor.predict(command -> add(command, skipped));
    return predicted > 0;
  }

  private void evaluatePredictions() {
    isEvaluated = true;
    int used = dispatcher.predictions.usedCount() - usedBefore;
    if (used > 0 && used >= predicted / 4) {
      minWaits = 1;
      window = Math.min(MAX_WINDOW, 8 * window);
    } else {
      minWaits = Math.min(1 << 20, Math.max(FIRST_WAITS, 2 * minWaits));
      window = FIRST_WINDOW;
    }
  }

  private boolean add(TransactionCommand command, Set<String> skipped) {
    if (command.keys().size() == 1 && !command.spec().hasUndeclaredKeys()) {
      if (!skipped.contains(command.keys().getFirst()) && dispatcher.tryPredict(command)) {
        predicted++;
      }
    }
    return predicted < window
        && !command.spec().isForAllKeys()
        && !command.spec().hasUndeclaredKeys();
  }
}
