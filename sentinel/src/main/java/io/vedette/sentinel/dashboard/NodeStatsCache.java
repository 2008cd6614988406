package io.vedette.sentinel.dashboard;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.json.Json;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Fetches statistics from the nodes on demand and caches them briefly. Concurrent callers share one
 * request per node, and an unresponsive node delays them by at most a short timeout. Thread-safe.
 */
public final class NodeStatsCache {
  /** Requests within this interval share the cached result. */
  static final int FRESH_MS = 900;

  /** Statistics older than this are no longer shown. */
  static final int OUTDATED_MS = 3_000;

  private static final class Node {
    private CompletableFuture<Void> asking = CompletableFuture.completedFuture(null);
    private long lastRequestMs;
    private long respondedMs;
    private String response;
  }

  private final Function<Endpoint, CompletableFuture<String>> statsQuery;
  private final LongSupplier clockMs;
  private final int waitTimeoutMs;
  private final Map<String, Node> nodes = new HashMap<>();

  /**
   * @param statsQuery requests statistics from a control address
   * @param clockMs a monotonic clock
   * @param waitTimeoutMs how long to wait for the nodes; later replies serve the next request
   */
  public NodeStatsCache(
      Function<Endpoint, CompletableFuture<String>> statsQuery,
      LongSupplier clockMs,
      int waitTimeoutMs) {
    this.statsQuery = statsQuery;
    this.clockMs = clockMs;
    this.waitTimeoutMs = waitTimeoutMs;
  }

  /** Like {@link #fetch}, for replies that are JSON. */
  public CompletableFuture<Map<String, Json.Written>> look(Map<String, Endpoint> controls) {
    return fetch(controls)
        .thenApply(replies -> {
          Map<String, Json.Written> json = new LinkedHashMap<>();
          replies.forEach((name, text) -> json.put(name, new Json.Written(text)));
          return json;
        });
  }

  /**
   * Returns each node's statistics, after a short wait for fresh ones.
   *
   * @param controls the control addresses by node name; other nodes are evicted from the cache
   */
  public CompletableFuture<Map<String, String>> fetch(Map<String, Endpoint> controls) {
    CompletableFuture<?>[] asking;
    synchronized (this) {
      nodes.keySet().retainAll(controls.keySet());
      asking =
          controls.entrySet().stream()
              .map(entry -> ask(entry.getKey(), entry.getValue()))
              .toArray(CompletableFuture[]::new);
    }
    return CompletableFuture.allOf(asking)
        .completeOnTimeout(null, waitTimeoutMs, TimeUnit.MILLISECONDS)
        .thenApply(_ -> known());
  }

  private CompletableFuture<Void> ask(String name, Endpoint control) {
    Node node = nodes.get(name);
    if (node == null) {
      node = new Node();
      nodes.put(name, node);
    } else if (!node.asking.isDone() || clockMs.getAsLong() - node.lastRequestMs < FRESH_MS) {
      return node.asking;
    }
    Node asked = node;
    asked.lastRequestMs = clockMs.getAsLong();
    asked.asking = statsQuery.apply(control).handle((text, _) -> storeResponse(asked, text));
    return asked.asking;
  }

  private synchronized Void storeResponse(Node node, String text) {
    if (text != null) {
      node.response = text;
      node.respondedMs = clockMs.getAsLong();
    }
    return null;
  }

  private synchronized Map<String, String> known() {
    Map<String, String> known = new LinkedHashMap<>();
    nodes.forEach((name, node) -> {
      if (node.response != null && clockMs.getAsLong() - node.respondedMs < OUTDATED_MS) {
        known.put(name, node.response);
      }
    });
    return known;
  }
}
