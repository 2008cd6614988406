package io.vedette.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.ClusterException;
import org.junit.jupiter.api.Test;

class RedisBenchmarkTest {
  @Test
  void parsesTheCsvOutputOfRedisBenchmark() {
    String csv =
        """
        "test","rps","avg_latency_ms","min_latency_ms","max_latency_ms"
        "SET","99206.34","0.272","0.080","1.255"
        """;
    assertThat(RedisBenchmark.columns(csv))
        .containsExactly("SET", "99206.34", "0.272", "0.080", "1.255");
    assertThatThrownBy(() -> RedisBenchmark.columns("ERROR: no server"))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("no server");
  }
}
