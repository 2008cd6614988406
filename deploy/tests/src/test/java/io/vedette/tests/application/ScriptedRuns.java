package io.vedette.tests.application;

import io.vedette.client.Address;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The scripted applications at one database, a few of them at a time: they mostly wait. */
final class ScriptedRuns {
  private static final int AT_ONCE = 3;

  private final Map<ScriptedApplication, Future<String>> runs =
      new EnumMap<>(ScriptedApplication.class);

  /** Runs them at a database. */
  ScriptedRuns(Address at) {
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      for (ScriptedApplication each : ScriptedApplication.values()) {
        runs.put(each, threads.submit(() -> each.run(at)));
      }
    }
  }

  /** What one of them said in the end; throws what it threw, a reason to skip it included. */
  String of(ScriptedApplication application) throws Throwable {
    try {
      return runs.get(application).get();
    } catch (ExecutionException e) {
      throw e.getCause();
    }
  }
}
