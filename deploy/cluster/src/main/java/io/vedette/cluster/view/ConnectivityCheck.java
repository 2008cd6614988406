package io.vedette.cluster.view;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.status.ClusterDocument.ProcessEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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
  static List<Problem> gaps(String sentinel, List<ProcessEntry> processes, List<String> running) {
    Map<String, ProcessEntry> known = new HashMap<>();
    processes.forEach(process -> known.put(process.name(), process));
    List<Problem> gaps = new ArrayList<>();
    for (String name : running) {
      ProcessEntry process = known.get(name);
      if (process == null || !process.isAlive()) {
        gaps.add(
            ProblemCode.NO_HEARTBEATS.of(name, sentinel + " receives no heartbeats from " + name));
      } else if (process.silentMs() > 0) {
        String silence = " has not responded to " + sentinel + " for " + process.silentMs() + " ms";
        gaps.add(ProblemCode.NO_HEARTBEATS.of(name, name + silence));
      }
    }
    return gaps;
  }
}
