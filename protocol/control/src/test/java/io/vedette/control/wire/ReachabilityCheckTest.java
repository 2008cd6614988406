package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReachabilityCheckTest {
  private static final Endpoint S0 = new Endpoint("sentinel-0", 7200);
  private static final Endpoint S1 = new Endpoint("sentinel-1", 7200);
  private static final Endpoint S2 = new Endpoint("sentinel-2", 7200);
  private static final Endpoint NODE = new Endpoint("node-0", 7100);
  private static final Endpoint PROXY = new Endpoint("fd00::1", 16379);
  private static final List<Endpoint> SENTINELS = List.of(S0, S1, S2);

  private final ReachabilityCheck sentinel = new ReachabilityCheck(S2, () -> SENTINELS, 0);
  private final ReachabilityCheck node = new ReachabilityCheck(NODE, () -> SENTINELS, 0);

  private static String running(Endpoint... peers) {
    return ReachabilityCheck.encodeReply(List.of(peers));
  }

  @Test
  void aSentinelWaitsForEveryRunningPeerAndNotOnlyForAMajority() {
    assertThat(sentinel.problems(0))
        .containsExactly("only 1 of 3 sentinels can reach this process");
    assertThat(sentinel.peersToPoll(0)).containsExactly(S0, S1);
    sentinel.onReply(S0, running(S1, S2, NODE), 0);
    assertThat(sentinel.peersToPoll(0)).containsExactly(S0, S1, NODE);
    sentinel.onReply(NODE, running(), 0);
    assertThat(sentinel.problems(0))
        .containsExactly("no two-way connection with sentinel-1:7200 yet");
    sentinel.onReply(S1, running(S0, S2, NODE), 0);
    assertThat(sentinel.problems(0)).isEmpty();
  }

  @Test
  void aNodeWaitsForTheProxiesThatAnySentinelReports() {
    node.onReply(S0, running(NODE), 0);
    assertThat(node.problems(0)).containsExactly("only 1 of 3 sentinels can reach this process");
    node.onReply(S1, running(NODE, PROXY), 0);
    assertThat(node.unconfirmedPeers(0)).containsExactly(PROXY);
    node.onReply(PROXY, running(), 0);
    assertThat(node.problems(0)).isEmpty();
  }

  @Test
  void aSingleSentinelIsReadyAlone() {
    assertThat(new ReachabilityCheck(S0, () -> List.of(S0), 0).problems(0)).isEmpty();
  }

  @Test
  void aDeadPeerDoesNotDelayReadiness() {
    sentinel.onReply(S0, running(S2), 0);
    assertThat(sentinel.problems(0)).isEmpty();
  }

  @Test
  void aPeerThatDiesDuringTheCheckIsNoLongerAwaited() {
    sentinel.onReply(S0, running(NODE), 0);
    sentinel.onReply(S1, running(NODE), 0);
    sentinel.onReply(S0, running(), 1_000);
    assertThat(sentinel.unconfirmedPeers(1_000)).containsExactly(NODE);
    assertThat(sentinel.problems(ReachabilityCheck.REPORT_VALID_MS)).isEmpty();
  }

  @Test
  void expiredReportsDoNotMakeTheCheckPass() {
    sentinel.onReply(S0, running(NODE), 0);
    assertThat(sentinel.problems(ReachabilityCheck.REPORT_VALID_MS)).isNotEmpty();
  }

  @Test
  void onlyTheMajorityOfSentinelsIsAwaitedWithoutLimit() {
    long limitMs = ReachabilityCheck.MAX_WAIT_MS;
    sentinel.onReply(S0, running(PROXY), limitMs - 1);
    assertThat(sentinel.problems(limitMs - 1)).isNotEmpty();
    assertThat(sentinel.problems(limitMs)).isEmpty();
    assertThat(node.problems(limitMs)).isNotEmpty();
  }
}
