package io.vedette.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.health.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectivityCheckTest {
  private static Reply process(String name, int alive, int silentMs) {
    return new Reply.Many(
        List.of(
            new Reply.Text("name"),
            new Reply.Text(name),
            new Reply.Text("alive"),
            new Reply.Number(alive),
            new Reply.Text("silent-ms"),
            new Reply.Number(silentMs)));
  }

  @Test
  void reportsEachBrokenLinkWithItsDirection() {
    List<Reply> processes =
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
