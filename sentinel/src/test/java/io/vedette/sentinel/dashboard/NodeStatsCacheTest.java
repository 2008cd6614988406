package io.vedette.sentinel.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeStatsCacheTest {
  private static final Map<String, Endpoint> NODES =
      Map.of("node-1", new Endpoint("a", 1), "node-2", new Endpoint("b", 1));

  private final Deque<CompletableFuture<String>> asked = new ArrayDeque<>();
  private long nowMs = 1_000;
  private final NodeStatsCache answers =
      new NodeStatsCache(
          _ -> {
            asked.add(new CompletableFuture<>());
            return asked.getLast();
          },
          () -> nowMs,
          250);

  @Test
  void concurrentLookupsShareOneRequestPerNode() {
    CompletableFuture<?> one = answers.look(NODES);
    CompletableFuture<?> other = answers.look(NODES);
    assertThat(asked).hasSize(2);
    asked.forEach(node -> node.complete("{}"));
    assertThat(one.join()).isEqualTo(other.join());
    nowMs += NodeStatsCache.FRESH_MS - 1;
    answers.look(NODES);
    assertThat(asked).hasSize(2);
    nowMs++;
    answers.look(NODES);
    assertThat(asked).hasSize(4);
  }

  @Test
  void anUnresponsiveNodeBlocksNoLookupAndItsStatsExpire() {
    answers.look(NODES);
    asked.forEach(node -> node.complete("{}"));
    nowMs += NodeStatsCache.OUTDATED_MS - 1;
    CompletableFuture<Map<String, ?>> look = answers.look(NODES).thenApply(known -> known);
    assertThat(look.join()).hasSize(2);
    nowMs++;
    assertThat(answers.look(NODES).join()).isEmpty();
  }

  @Test
  void aLongerTimeoutIncludesABusyNode() {
    NodeStatsCache cache =
        new NodeStatsCache(
            _ ->
                new CompletableFuture<String>().completeOnTimeout("{}", 400, TimeUnit.MILLISECONDS),
            () -> nowMs,
            60_000);
    assertThat(cache.fetch(NODES).join()).hasSize(2);
  }
}
