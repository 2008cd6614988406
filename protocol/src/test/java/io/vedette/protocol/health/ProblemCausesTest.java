package io.vedette.protocol.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemCausesTest {
  private static final ProblemCauses CAUSES =
      new ProblemCauses(
          Map.of("shard-0", List.of("n1", "n2"), "shard-1", List.of("n3")),
          List.of("s1"),
          List.of("p1"));

  /** The last problem of each row is the effect. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          process-down n1; replica-missing shard-0,                    process-down n1
          process-down n1; process-down n3; no-master shard-1,         process-down n3
          process-down n3; replica-missing shard-0,                    replica-missing shard-0
          process-down n1; no-quorum cluster,                          no-quorum cluster
          no-quorum cluster; writes-refused shard-0 has no lease,      no-quorum cluster
          no-quorum cluster; writes-refused shard-0 is out of memory,  writes-refused shard-0
          disk-failed n2; writes-refused shard-0,                      writes-refused shard-0
          disk-failed n2; commands-failing shard-0,                    commands-failing shard-0
          process-down n2; master-cut-off shard-0,                     master-cut-off shard-0
          files-damaged n2; process-down n1; no-master shard-0,        process-down n1
          process-down n2; no-majority shard-0; no-master shard-0,     process-down n2
          process-down n1; writes-refused shard-0,                     writes-refused shard-0
          disk-failed n1; writes-refused shard-0,                      disk-failed n1
          script-busy shard-0; commands-failing cluster,               script-busy shard-0
          script-busy shard-0; commands-failing shard-1,               commands-failing shard-1
          process-down n3; no-master shard-1; probe-failed p1,         process-down n3
          process-down s1; no-topology cluster; probe-failed p1,       process-down s1
          process-down p1; zone-at-risk a,                             zone-at-risk a
          process-down n1; process-down n2,                            process-down n2
          """)
  void anEffectLeadsToItsRootCause(String problems, String root) {
    List<Problem> linked =
        CAUSES.link(Stream.of(problems.split("; ")).map(ProblemCausesTest::parse).toList());
    assertThat(linked.getLast().rootCause(linked).key()).isEqualTo(parse(root).key());
  }

  private static Problem parse(String text) {
    String[] parts = text.split(" ");
    return ProblemCode.parse(parts[0]).of(parts[1], text);
  }
}
