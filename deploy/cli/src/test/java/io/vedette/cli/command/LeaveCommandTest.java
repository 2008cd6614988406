package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.command.ScriptedProcess.ErrorReply;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A sentinel refuses a repeated request once the first one has taken effect. */
class LeaveCommandTest {
  @AutoClose private final ScriptedProcess sentinel = new ScriptedProcess();
  @AutoClose private final ScriptedProcess node = new ScriptedProcess();
  private final AtomicInteger requests = new AtomicInteger();
  private final List<Object> processes =
      new CopyOnWriteArrayList<>(List.of(sentinel.entry("sentinel", "sentinel-1", true)));

  LeaveCommandTest() throws IOException {}

  private int leave(String name) {
    return VedetteCommand.execute("leave", name, "--sentinel", sentinel.address().toString());
  }

  private List<Object> topologyWithVoters(int revision, String... names) {
    List<?> voters = Stream.of(names).map(it -> List.of("name", it, "control", it + ":1")).toList();
    List<?> group = ScriptedProcess.group(voters);
    return List.of("epoch", 1, "revision", revision, "processes", processes, "sentinels", group);
  }

  /** The third request is the first that comes too late for a refusal to be ignored. */
  @Test
  void succeedsIfTheSentinelIsRemovedJustBeforeARetry() {
    sentinel.answerAsSentinel(command -> {
      if (command.startsWith("SENTINEL LEAVE")) {
        return requests.incrementAndGet() < 3
            ? "OK"
            : new ErrorReply("ERR no such node: sentinel-2");
      }
      return requests.get() < 3
          ? topologyWithVoters(1, "sentinel-1", "sentinel-2")
          : topologyWithVoters(2, "sentinel-1");
    });
    assertThat(leave("sentinel-2")).isZero();
  }

  @Test
  void aSilentSentinelIsAskedOnce() throws IOException {
    try (ScriptedProcess silent = new ScriptedProcess()) {
      processes.add(silent.entry("sentinel", "sentinel-2", false));
      sentinel.answerAsSentinel(command -> {
        if (command.startsWith("SENTINEL LEAVE")) {
          requests.incrementAndGet();
          return "OK";
        }
        return requests.get() == 0
            ? topologyWithVoters(1, "sentinel-1", "sentinel-2")
            : topologyWithVoters(2, "sentinel-1");
      });
      assertThat(leave("sentinel-2")).isZero();
      assertThat(silent.connections()).isOne();
    }
  }

  @Test
  void failsIfTheRequestIsRefusedAndTheSentinelIsStillAMember() {
    sentinel.answerAsSentinel(command ->
        command.startsWith("SENTINEL LEAVE")
            ? new ErrorReply("NOPERM this user cannot remove a sentinel")
            : topologyWithVoters(1, "sentinel-1", "sentinel-2"));
    assertThat(leave("sentinel-2")).isOne();
  }

  @Test
  void succeedsIfALostNodeIsRemovedJustBeforeTheRequest() {
    List<Object> self = sentinel.entry("sentinel", "sentinel-1", true);
    List<Object> lost = node.entry("node", "node-2", false);
    sentinel.answerAsSentinel(command -> {
      if (command.equals("SENTINEL TOPOLOGY")) {
        return List.of("processes", requests.get() == 0 ? List.of(self, lost) : List.of(self));
      }
      requests.incrementAndGet();
      return new ErrorReply(
          command.contains("LEAVE") ? "ERR no such node: node-2" : "ERR node-2 is not leaving");
    });
    assertThat(leave("node-2")).isZero();
    assertThat(leave("node-9")).as("a name that the cluster does not know").isOne();
  }
}
