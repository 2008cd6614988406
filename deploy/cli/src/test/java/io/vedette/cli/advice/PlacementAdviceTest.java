package io.vedette.cli.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.slot.KeyPlacement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementAdviceTest {
  private static SampledCall call(double weight, String names) {
    return new SampledCall(List.of(names.split(" ")), weight);
  }

  private static PlacementAdvice advice(String rules, SampledCall... calls) {
    return new PlacementAdvice(List.of(calls), 2, KeyPlacement.parse(rules));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''     | bull:a:wait bull:a:id; bull:a:7 bull:a:7:logs      | bull:*
          ''     | rq:job:1 rq:job:1:deps; rq:job:1 rq:queue:default | rq:
          ''     | app_queues:default app_queues:default:reserved    | app_queues:*
          ''     | unacked unacked_index; a b                        | unacked
          ''     | app:bull:a:x app:bull:a:y; app:rq:a app:rq:b       | app:bull:*,app:rq:
          ''     | account:12 account:17                             | account:
          ''     | apple apricot; a*:x a*:y; it's:a it's:b           | ''
          ''     | pub pub:x; single                                 | ''
          idle:  | bull:a:x bull:a:y                                 | bull:*,idle:
          bull:  | bull:a:x bull:a:y                                 | bull:
          bull:* | bull:a:x bull:b:y                                 | bull:
          """)
  void suggestsNarrowValidRules(String given, String calls, String expected) {
    List<SampledCall> samples = Stream.of(calls.split("; ")).map(names -> call(1, names)).toList();
    assertThat(RuleSearch.improve(KeyPlacement.parse(given), samples)).hasToString(expected);
  }

  @Test
  void idsDoNotBecomeRules() {
    List<SampledCall> calls =
        IntStream.range(0, 80)
            .mapToObj(id -> call(1, "user:" + id + ":cart:a user:" + id + ":cart:b"))
            .toList();
    assertThat(RuleSearch.improve(KeyPlacement.DEFAULT, calls)).hasToString("user:*");
  }

  @Test
  void aRareCallDoesNotWidenARuleAndIsReported() {
    assertThat(
            advice("", call(96, "bull:a:x bull:a:y"), call(4, "bull:a:x bull:b:x"), call(100, "k"))
                .forecast())
        .containsExactly(
            "on 2 shards, about 25% of the recent transactions and scripts would cross shards (sample size: 3)",
            "with other rules, about 1% would: --together 'bull:*'",
            "no suitable rule helps about 1%; use hash tags for keys such as bull:a:x and bull:b:x");
  }

  @Test
  void unprintableKeysAreEscapedAndGiveNoRule() {
    PlacementAdvice advice = advice("", call(2, "\033:a \033:b"), call(1, "\377:a \377:b"));
    assertThat(advice.hasSuggestion()).isFalse();
    assertThat(advice.forecast().getLast()).endsWith("\"\\x1b:a\" and \"\\x1b:b\"");
  }

  @Test
  void warnsOfAGroupWithMostOfTheData() {
    Map<String, Double> sizes = Map.of("rq:a", 40.0, "rq:b", 40.0, "other", 20.0);
    assertThat(advice("", call(1, "rq:a rq:b")).sizeWarning(sizes).orElseThrow())
        .contains("suggested rules put about 80% of the data into the group of rq:a");
    assertThat(advice("rq:").sizeWarning(sizes)).isPresent();
    assertThat(advice("rq:*").sizeWarning(sizes)).isEmpty();
  }
}
