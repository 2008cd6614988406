package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostMemoryTest {
  private static final long GB = 1L << 30;
  private static final Map<String, Endpoint> NODES =
      Map.of(
          "a1",
          new Endpoint("a", 1),
          "a2",
          new Endpoint("a", 2),
          "b1",
          new Endpoint("b", 1),
          "b2",
          new Endpoint("b", 2));

  /** Checks hosts of 8 GB. The node b2 does not reply. */
  private static List<String> warnings(long maxBytes, long limitBytes) {
    String reply = HostMemory.of(maxBytes, limitBytes, 8 * GB).encode();
    Map<String, String> replies = Map.of("a1", reply, "a2", reply, "b1", reply);
    return HostMemory.check(replies, NODES).stream().map(Problem::cause).toList();
  }

  @Test
  void nodesThatFitAloneButNotTogetherAreNamed() {
    assertThat(warnings(4 * GB, 0))
        .containsExactly(
            "a1, a2 share a host with 8,192 MB of memory, but need 9,376 MB for their 'maxmemory'");
    assertThat(warnings(Long.MAX_VALUE, 0)).isNotEmpty();
  }

  @Test
  void nodesThatFitOrHaveNoMaxmemoryAreNoProblem() {
    assertThat(warnings(3 * GB, 0)).isEmpty();
    assertThat(warnings(6 * GB, 4 * GB)).as("within their containers' limits").isEmpty();
    assertThat(warnings(0, 0)).isEmpty();
  }
}
