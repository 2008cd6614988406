package io.vedette.control;

import static io.vedette.control.JoinPlan.Word.APART;
import static io.vedette.control.JoinPlan.Word.COUNTED;
import static io.vedette.control.JoinPlan.Word.NOTHING;
import static io.vedette.control.JoinPlan.Word.NOT_COUNTED;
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
  void theFirstSentinelBeginsWhenAllAreThere() {
    assertThat(plan(ONE).next(false, List.of(NOTHING, APART, NOTHING), 1)).isEqualTo(WAIT);
    assertThat(plan(ONE).next(false, List.of(NOTHING, APART, APART), 1))
        .isEqualTo(new Step.Join(ONE));
    assertThat(plan(TWO).next(false, List.of(APART, NOTHING, APART), 1)).isEqualTo(WAIT);
    assertThat(plan(NODE).next(false, List.of(APART, APART, APART), 1)).isEqualTo(WAIT);
  }

  @Test
  void withoutTheFirstTheNextBeginsAfterAWhile() {
    List<JoinPlan.Word> words = List.of(NOTHING, NOTHING, APART);
    JoinPlan plan = plan(TWO);
    assertThat(plan.next(false, words, JoinPlan.WAIT_TIMEOUT_MS - 1)).isEqualTo(WAIT);
    assertThat(plan.next(false, words, JoinPlan.WAIT_TIMEOUT_MS)).isEqualTo(new Step.Join(TWO));
    assertThat(plan(NODE).next(false, words, JoinPlan.WAIT_TIMEOUT_MS)).isEqualTo(WAIT);
  }

  @Test
  void whoeverStartsAgainJoinsThoseThatAreThere() {
    assertThat(plan(ONE).next(false, List.of(NOTHING, NOTHING, NOT_COUNTED), 1))
        .isEqualTo(new Step.Join(THREE));
    assertThat(plan(NODE).next(false, List.of(APART, NOT_COUNTED, NOT_COUNTED), 1))
        .isEqualTo(new Step.Join(TWO));
  }

  @Test
  void whoeverTheFirstSentinelDoesNotCountJoinsAnew() {
    JoinPlan plan = plan(TWO);
    List<JoinPlan.Word> denied = List.of(NOT_COUNTED, NOTHING, COUNTED);
    assertThat(plan.next(true, denied, 1)).isEqualTo(WAIT);
    assertThat(plan.next(true, List.of(COUNTED, NOTHING, COUNTED), 2)).isEqualTo(WAIT);
    for (int i = 1; i < JoinPlan.DENIALS; i++) {
      assertThat(plan.next(true, denied, 3)).isEqualTo(WAIT);
    }
    assertThat(plan.next(true, denied, 4)).isEqualTo(new Step.StartOver());
  }

  @Test
  void theFirstSentinelStaysWhereItIsAndTheOthersCome() {
    JoinPlan plan = plan(ONE);
    for (int i = 0; i < 2 * JoinPlan.DENIALS; i++) {
      assertThat(plan.next(true, List.of(NOTHING, NOT_COUNTED, NOT_COUNTED), i)).isEqualTo(WAIT);
    }
  }
}
