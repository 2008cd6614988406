package io.vedette.tests.simulation.cost;

import java.util.function.Consumer;

/**
 * One row of the cost table.
 *
 * @param setup prepares each run, and is not counted
 */
record UsagePattern(String name, Consumer<PatternClients> setup, Consumer<PatternClients> action) {
  UsagePattern(String name, Consumer<PatternClients> action) {
    this(name, _ -> {}, action);
  }
}
