package io.vedette.control;

import static io.vedette.control.JoinPlan.Answer.EXCLUDED;
import static io.vedette.control.JoinPlan.Answer.INCLUDED;
import static io.vedette.control.JoinPlan.Answer.NOT_JOINED;
import static io.vedette.control.JoinPlan.Answer.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.JoinPlan.Step;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinPlanTest {
  private static final Endpoint ONE = new Endpoint("10.0.0.1", 7000);
  private static final Endpoint TWO = new Endpoint("10.0.0.2", 7000);
  private static final Endpoint THREE = new Endpoint("10.0.0.3", 7000);
  private static final List<Endpoint> SENTINELS = List.of(ONE, TWO, THREE);
  private static final Endpoint NODE = new Endpoint("10.0.0.4", 7001);
  private static final Step WAIT = new Step.Wait();

  private static JoinPlan plan(Endpoint self) {
    return new JoinPlan(self, SENTINELS, 0);
  }

  @Test
  void theFirstSentinelFormsTheClusterOnceAllSentinelsReply() {
    assertThat(plan(ONE).next(false, List.of(NO_ANSWER, NOT_JOINED, NO_ANSWER), 1)).isEqualTo(WAIT);
    assertThat(plan(ONE).next(false, List.of(NO_ANSWER, NOT_JOINED, NOT_JOINED), 1))
        .isEqualTo(new Step.Join(ONE));
    assertThat(plan(TWO).next(false, List.of(NOT_JOINED, NO_ANSWER, NOT_JOINED), 1))
        .isEqualTo(WAIT);
    assertThat(plan(NODE).next(false, List.of(NOT_JOINED, NOT_JOINED, NOT_JOINED), 1))
        .isEqualTo(WAIT);
  }

  @Test
  void theSecondSentinelFormsTheClusterIfTheFirstTimesOut() {
    List<JoinPlan.Answer> answers = List.of(NO_ANSWER, NO_ANSWER, NOT_JOINED);
    JoinPlan plan = plan(TWO);
    assertThat(plan.next(false, answers, JoinPlan.WAIT_TIMEOUT_MS - 1)).isEqualTo(WAIT);
    assertThat(plan.next(false, answers, JoinPlan.WAIT_TIMEOUT_MS)).isEqualTo(new Step.Join(TWO));
    assertThat(plan(NODE).next(false, answers, JoinPlan.WAIT_TIMEOUT_MS)).isEqualTo(WAIT);
  }

  @Test
  void aRestartedProcessJoinsTheExistingCluster() {
    assertThat(plan(ONE).next(false, List.of(NO_ANSWER, NO_ANSWER, EXCLUDED), 1))
        .isEqualTo(new Step.Join(THREE));
    assertThat(plan(NODE).next(false, List.of(NOT_JOINED, EXCLUDED, EXCLUDED), 1))
        .isEqualTo(new Step.Join(TWO));
  }

  @Test
  void aMemberRejoinsAfterTheFirstSentinelRepeatedlyExcludesIt() {
    JoinPlan plan = plan(TWO);
    List<JoinPlan.Answer> denied = List.of(EXCLUDED, NO_ANSWER, INCLUDED);
    assertThat(plan.next(true, denied, 1)).isEqualTo(WAIT);
    assertThat(plan.next(true, List.of(INCLUDED, NO_ANSWER, INCLUDED), 2)).isEqualTo(WAIT);
    for (int i = 1; i < JoinPlan.MAX_DENIALS; i++) {
      assertThat(plan.next(true, denied, 3)).isEqualTo(WAIT);
    }
    assertThat(plan.next(true, denied, 4)).isEqualTo(new Step.Rejoin());
  }

  @Test
  void theFirstSentinelRejoinsIfTheOthersRemovedItDuringAPartition() {
    JoinPlan plan = plan(ONE);
    plan.setHasUnreachable(true);
    for (int i = 1; i < JoinPlan.MAX_DENIALS; i++) {
      assertThat(plan.next(true, List.of(NO_ANSWER, EXCLUDED, EXCLUDED), i)).isEqualTo(WAIT);
    }
    assertThat(plan.next(true, List.of(NO_ANSWER, EXCLUDED, NO_ANSWER), 9))
        .isEqualTo(new Step.Rejoin());
    assertThat(plan.next(true, List.of(NO_ANSWER, INCLUDED, EXCLUDED), 10)).isEqualTo(WAIT);
  }

  @Test
  void theFirstSentinelWaitsForTheOthersToRejoinIt() {
    JoinPlan plan = plan(ONE);
    for (int i = 0; i < 2 * JoinPlan.MAX_DENIALS; i++) {
      assertThat(plan.next(true, List.of(NO_ANSWER, EXCLUDED, EXCLUDED), i)).isEqualTo(WAIT);
    }
  }
}
