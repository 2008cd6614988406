package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.ClusterException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ExternalProgramTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  @Test
  void returnsTheOutputAndExitStatus() {
    assertThat(ExternalProgram.run(List.of("sh", "-c", "echo out; echo err >&2; exit 3"), LONG))
        .isEqualTo(new ExternalProgram.Output(3, "out\nerr\n"));
  }

  @Test
  @Timeout(120)
  void timesOutOnASilentProgramAndOnEndlessOutput() {
    for (String endless : new String[] {"sleep 60", "yes"}) {
      assertThatThrownBy(() ->
              ExternalProgram.run(List.of("sh", "-c", "exec " + endless), Duration.ofMillis(100)))
          .isInstanceOf(ClusterException.class)
          .hasMessageContaining("timed out");
    }
  }

  @Test
  void aTimeoutShowsTheLastOutput() {
    List<String> command = List.of("sh", "-c", "echo step $((40 + 2)); exec sleep 60");
    assertThatThrownBy(() -> ExternalProgram.run(command, Duration.ofSeconds(3)))
        .hasMessageContaining("step 42");
  }

  @Test
  void reportsAProgramThatCannotBeStarted() {
    assertThatThrownBy(() -> ExternalProgram.run(List.of("/no/such/program"), LONG))
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("/no/such/program");
  }
}
