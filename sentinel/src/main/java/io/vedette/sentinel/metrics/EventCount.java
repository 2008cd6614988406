package io.vedette.sentinel.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts sentinel events by name since startup. Thread-safe. */
public final class EventCount {
  private final Map<String, Long> byName = new ConcurrentHashMap<>();

  /** Counts an event by its channel name. */
  public void add(String name) {
    byName.merge(name, 1L, Long::sum);
  }

  long of(String name) {
    return byName.getOrDefault(name, 0L);
  }
}
