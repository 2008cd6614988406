package io.vedette.tests.application;

import io.vedette.client.Address;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs the script-based applications on one database, several at a time, as they mostly wait. */
final class ScriptedRuns {
  private static final int AT_ONCE = 3;

  private final Map<ScriptedApplication, Future<String>> runs =
      new EnumMap<>(ScriptedApplication.class);

  ScriptedRuns(Address at) {
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      for (ScriptedApplication each : ScriptedApplication.values()) {
        runs.put(each, threads.submit(() -> each.run(at)));
      }
    }
  }

  /** Returns an application's final output, or rethrows its failure or skip exception. */
  String of(ScriptedApplication application) throws Throwable {
    try {
      return runs.get(application).get();
    } catch (ExecutionException e) {
      throw e.getCause();
    }
  }
}
