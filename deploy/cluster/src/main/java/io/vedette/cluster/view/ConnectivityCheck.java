package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Finds pairs of running processes that should be able to communicate but cannot. */
final class ConnectivityCheck {
  private ConnectivityCheck() {}

  /**
   * Describes each disconnected pair that includes this sentinel.
   *
   * @param sentinel the name of the queried sentinel
   * @param processes the processes in its reply to {@code SENTINEL TOPOLOGY}
   * @param running the names of the processes that should be reachable
   */
  static List<Problem> gaps(String sentinel, List<Reply> processes, List<String> running) {
    Map<String, Map<String, Reply>> known = new HashMap<>();
    for (Reply process : processes) {
      Map<String, Reply> fields = process.fields();
      known.put(fields.get("name").text(), fields);
    }
    List<Problem> gaps = new ArrayList<>();
    for (String name : running) {
      Map<String, Reply> fields = known.getOrDefault(name, Map.of());
      if (!fields.getOrDefault("alive", new Reply.Nil()).equals(new Reply.Number(1))) {
        gaps.add(
            ProblemCode.NO_HEARTBEATS.of(name, sentinel + " receives no heartbeats from " + name));
      } else if (fields.get("silent-ms") instanceof Reply.Number(long silentMs) && silentMs > 0) {
        gaps.add(
            ProblemCode.NO_HEARTBEATS.of(
                name,
                String.format(
                    Locale.ROOT,
                    "%s has not responded to %s for %d ms",
                    name,
                    sentinel,
                    silentMs)));
      }
    }
    return gaps;
  }
}
