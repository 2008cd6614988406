package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.health.Verification;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which copies {@code verify --repair} replaces. The master is {@code m}. */
class VerifyCommandTest {
  @ParameterizedTest
  @CsvSource({
    // agreeing, differing, not compared, node, what a repair needs
    "m a,   b,   '', b, nothing",
    "m a,   b,   '', a, no repair",
    "m a,   b,   '', m, impossible",
    "m a,   b,   c,  b, impossible",
    "a b,   m,   '', m, force",
    "a b,   m,   '', a, force",
    "m,     a,   '', a, force",
    "m,     a,   '', m, force",
    "m,     a b, '', a, force",
    "m,     a b, '', m, impossible",
    "m a b, '',  '', m, no repair",
    "m a,   b,   '', c, no repair",
  })
  void onlyAnOutvotedReplicaIsRepairedWithoutForce(
      String agreeing, String differing, String notCompared, String node, String needs) {
    Verification result =
        new Verification(
            "shard-0",
            Verification.Outcome.DIFFERENT,
            "m",
            0,
            0,
            nodes(agreeing),
            nodes(differing),
            nodes(notCompared),
            List.of(),
            List.of(),
            "");

    assertThat(needs(result, node)).isEqualTo(needs);
  }

  private static String needs(Verification result, String node) {
    if (!VerifyCommand.differsAcrossLink(result, node)) {
      return "no repair";
    }
    if (VerifyCommand.refusal(result, node, false).isEmpty()) {
      return "nothing";
    }
    return VerifyCommand.refusal(result, node, true).isEmpty() ? "force" : "impossible";
  }

  private static List<String> nodes(String names) {
    return names.isEmpty() ? List.of() : List.of(names.split(" "));
  }
}
