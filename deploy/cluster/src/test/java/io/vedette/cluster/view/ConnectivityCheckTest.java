package io.vedette.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.status.ClusterDocument.ProcessEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectivityCheckTest {
  private static ProcessEntry process(String name, int alive, int silentMs) {
    return DocumentReader.read(
        Replies.array("name", name, "alive", alive, "silent-ms", silentMs), ProcessEntry.class);
  }

  @Test
  void reportsEachBrokenLinkWithItsDirection() {
    List<ProcessEntry> processes =
        List.of(process("node-1", 1, 0), process("node-2", 0, 0), process("proxy-1", 1, 4000));
    assertThat(
            Problem.sentences(
                ConnectivityCheck.gaps(
                    "sentinel-1", processes, List.of("node-1", "node-2", "proxy-1", "sentinel-2"))))
        .containsExactly(
            "sentinel-1 receives no heartbeats from node-2",
            "proxy-1 has not responded to sentinel-1 for 4000 ms",
            "sentinel-1 receives no heartbeats from sentinel-2");
  }

  @Test
  void ignoresProcessesThatAreNotRequired() {
    assertThat(
            Problem.sentences(
                ConnectivityCheck.gaps(
                    "sentinel-1", List.of(process("node-9", 0, 9000)), List.of())))
        .isEmpty();
  }
}
