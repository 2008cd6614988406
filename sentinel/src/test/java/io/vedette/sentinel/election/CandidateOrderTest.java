package io.vedette.sentinel.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CandidateOrderTest {
  private static final Endpoint A = new Endpoint("10.0.0.1", 1);
  private static final Endpoint B = new Endpoint("10.0.0.2", 1);
  private static final Endpoint C = new Endpoint("10.0.0.3", 1);

  private static List<Integer> ranks(Set<String> suspectHosts, Endpoint... inSuspectZones) {
    CandidateOrder precedence = new CandidateOrder(suspectHosts, Set.of(inSuspectZones));
    return List.of(
        precedence.rank(A, List.of(B, C)),
        precedence.rank(B, List.of(A, C)),
        precedence.rank(C, List.of(A, B)));
  }

  @Test
  void theSentinelOnTheHostOfAFailedMasterRanksLast() {
    assertThat(ranks(Set.of("10.0.0.1"))).containsExactly(2, 0, 1);
    assertThat(ranks(Set.of("10.0.0.2"))).containsExactly(0, 2, 1);
  }

  @Test
  void sentinelsInTheZoneOfAFailedMasterRankLower() {
    assertThat(ranks(Set.of("10.0.0.9"), A)).containsExactly(2, 0, 1);
    assertThat(ranks(Set.of("10.0.0.1"), A, B)).containsExactly(2, 1, 0);
  }

  @Test
  void ranksByAddressByDefault() {
    assertThat(ranks(Set.of())).containsExactly(0, 1, 2);
    assertThat(ranks(Set.of("10.0.0.1", "10.0.0.2", "10.0.0.3"))).containsExactly(0, 1, 2);
  }
}
