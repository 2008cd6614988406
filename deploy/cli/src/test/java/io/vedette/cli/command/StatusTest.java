package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.PrivateFile;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCauses;
import io.vedette.protocol.health.ProblemCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusTest {
  /** An unreachable sentinel may still be starting, but a refusal is permanent. */
  @Test
  void waitRetriesUnavailableSentinelsButFailsOnOtherErrors() throws Exception {
    try (ServerSocket sentinel = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Void> asked = CompletableFuture.runAsync(() -> leaveThenRefuse(sentinel));
      String address = "127.0.0.1:" + sentinel.getLocalPort();
      assertThat(VedetteCommand.execute("status", "--wait", "60", "--sentinel", address))
          .isEqualTo(1);
      assertThat(asked).succeedsWithin(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void theVerdictOfAReadyClusterMentionsCriticalProblems() {
    Problem warning = ProblemCode.DISK_SLOW.of("node-1", "slow");
    Problem critical = ProblemCode.WRITES_REFUSED.of("shard-0", "no lease");
    assertThat(StatusReport.verdict(List.of(warning), List.of())).endsWith("\nready\n");
    assertThat(StatusReport.verdict(List.of(warning, critical), List.of()))
        .endsWith("\nready, but with critical problems (see above)\n");
  }

  @Test
  void consequencesFollowTheirCause() {
    Problem down = ProblemCode.PROCESS_DOWN.of("s1", "down", "a");
    List<Problem> problems =
        new ProblemCauses(Map.of(), List.of("s1"), List.of())
            .link(
                List.of(
                    down,
                    ProblemCode.NO_QUORUM.of("cluster", "no quorum", "b"),
                    ProblemCode.DISK_SLOW.of("n1", "slow", "c"),
                    ProblemCode.BACKUP_FAILING.of("cluster", "no backups", "d")));
    assertThat(StatusReport.verdict(problems, List.of(down)).lines().filter(it -> it.contains(":")))
        .containsExactly(
            "warning: slow [disk-slow]",
            "not ready:",
            "  warning: down [process-down]",
            "      critical: no quorum [no-quorum]",
            "      warning: no backups [backup-failing]");
  }

  @Test
  void aDeadNodeIsOneProblemWithItsEffects() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess master = new ScriptedProcess();
        ScriptedProcess dead = new ScriptedProcess()) {
      answerAsCluster(
          sentinel, master.entry("node", "node-1", true), dead.entry("node", "node-2", false));
      sentinel.report(ProblemCode.REPLICA_MISSING.of("shard-0", "in other words"));
      master.answer(_ -> List.of("master", 0, List.of()));
      dead.answer(_ -> List.of());
      String address = sentinel.address().toString();

      assertThat(status("--sentinel", address).lines().filter(it -> it.contains("warning:")))
          .containsExactly(
              "  warning: node-2 is unreachable from all sentinels [process-down]",
              "      warning: shard-0: 0 of 1 replicas in sync [replica-missing]");
      assertThat(status("--json", "--sentinel", address))
          .containsSubsequence(
              "\"causedBy\":null",
              "\"causedBy\":{\"code\":\"process-down\",\"subject\":\"node-2\"}");
    }
  }

  @Test
  void aMasterThatHandsOverIsRecognizedByTheErrorCode() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess node = new ScriptedProcess()) {
      List<Object> copy = node.entry("node", "node-1", true);
      answerAsCluster(sentinel, copy, copy);
      var refusal = new ScriptedProcess.ErrorReply("READONLY in any words");
      node.answer(it -> it.startsWith("DEL") ? refusal : List.of("master", 0, List.of()));
      String address = sentinel.address().toString();

      assertThat(status("--sentinel", address))
          .contains("[probe-failed]")
          .doesNotContain("critical");
      sentinel.report(ProblemCode.WRITES_REFUSED.of("shard-0", "no lease"));
      assertThat(status("--sentinel", address))
          .contains("[writes-refused]")
          .doesNotContain("[probe-failed]");
    }
  }

  @Test
  void aShardThatAReshardCreatesLacksNoNodes() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess node = new ScriptedProcess()) {
      List<Object> copy = node.entry("node", "node-1", true);
      List<Object> shard = ScriptedProcess.shard(copy, copy);
      shard.set(shard.indexOf("slots") + 1, "");
      List<?> moves = List.of(List.of("slots", "1", "to", "shard-0", "phase", "planned"));
      List<?> processes = List.of(copy, sentinel.entry("sentinel", "sentinel-1", true));
      sentinel.answerAsSentinel(_ ->
          List.of("epoch", 1, "shards", List.of(shard), "moves", moves, "processes", processes));
      node.answer(_ -> List.of("master", 0, List.of()));

      assertThat(status("--sentinel", sentinel.address().toString()))
          .contains("the reshard is creating shard-0 [replica-syncing]")
          .doesNotContain("add nodes");
    }
  }

  @Test
  void aSentinelAtMaxclientsIsNoNetworkProblem() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess full = new ScriptedProcess()) {
      List<?> processes =
          List.of(
              sentinel.entry("sentinel", "sentinel-1", true),
              full.entry("sentinel", "sentinel-2", true));
      sentinel.answerAsSentinel(_ -> List.of("epoch", 1, "processes", processes));
      full.answer(_ -> new ScriptedProcess.ErrorReply("ERR max number of clients reached"));

      assertThat(status("--sentinel", sentinel.address().toString()))
          .contains(full.address() + "  at maxclients", "raise 'maxclients'")
          .doesNotContain("network", "not responding");
    }
  }

  @Test
  void aSilentHostIsAskedOnce() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess replica = new ScriptedProcess();
        ScriptedProcess silentSentinel = new ScriptedProcess();
        ScriptedProcess silentMaster = new ScriptedProcess()) {
      List<Object> master = silentMaster.entry("node", "node-1", false);
      List<Object> copy = replica.entry("node", "node-2", true);
      List<?> processes =
          List.of(
              master,
              copy,
              silentSentinel.entry("sentinel", "sentinel-1", false),
              sentinel.entry("sentinel", "sentinel-2", true));
      List<?> shards = List.of(ScriptedProcess.shard(master, copy));
      sentinel.answerAsSentinel(_ -> List.of("epoch", 1, "shards", shards, "processes", processes));
      replica.answer(_ -> List.of("slave", "127.0.0.1", 1, "connected", 0));

      String both = silentSentinel.address() + "," + sentinel.address();
      assertThat(status("--wait", "1", "--sentinel", both))
          .contains("sentinel at " + silentSentinel.address() + " is not responding")
          .contains(silentMaster.address() + " does not answer");
      // Each connection costs a timeout.
      assertThat(silentSentinel.connections()).isOne();
      assertThat(silentMaster.connections()).isOne();
    }
  }

  @Test
  void overridesAreListedButAreNoProblem() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess()) {
      sentinel.answerAsSentinel(
          _ -> List.of("processes", List.of(sentinel.entry("sentinel", "sentinel-1", true))));
      String before = status("--sentinel", sentinel.address().toString());
      sentinel.override("appendfsync", "no", "backup-destination", "s3://key:secret@bucket");

      String after = status("--sentinel", sentinel.address().toString());

      assertThat(after).contains("override   appendfsync no  (from CONFIG SET");
      assertThat(after).contains("override   backup-destination").doesNotContain("secret");
      assertThat(after.replaceAll("override .*\n", "")).isEqualTo(before);
    }
  }

  @Test
  void theReleaseOfAProcessIsShownBeforeItIsAMember() throws IOException {
    try (ScriptedProcess earlier = new ScriptedProcess();
        ScriptedProcess upgraded = new ScriptedProcess();
        ScriptedProcess node = new ScriptedProcess()) {
      List<?> byEarlier =
          List.of(
              node.entry("node", "node-1", true, membership("2.0", "none")),
              earlier.entry("sentinel", "sentinel-1", true, membership("1.0", "member")),
              upgraded.entry("sentinel", "sentinel-2", true, membership("2.0", "left")));
      List<?> byUpgraded =
          List.of(
              node.entry("node", "node-1", true, membership("2.0", "none")),
              earlier.entry("sentinel", "sentinel-1", true, membership("1.0", "none")),
              upgraded.entry("sentinel", "sentinel-2", true, membership("2.0", "none")));
      earlier.answerAsSentinel(_ -> List.of("processes", byEarlier));
      upgraded.answerAsSentinel(_ -> List.of("processes", byUpgraded));
      node.answer(_ -> List.of());

      assertThat(status("--sentinel", earlier.address().toString()))
          .containsPattern("node-1 .* 2\\.0 ")
          .containsPattern("sentinel-1 .* 1\\.0 ")
          .containsPattern("sentinel-2 .* 2\\.0 ");
    }
  }

  @Test
  void aProxyWithAnotherPasswordIsNamedToAToolThatUsesTheSecret(@TempDir Path directory)
      throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess node = new ScriptedProcess();
        ScriptedProcess proxy = new ScriptedProcess()) {
      List<Object> copy = node.entry("node", "node-1", true);
      List<?> processes =
          List.of(
              copy,
              proxy.entry("proxy", "proxy-1", true),
              sentinel.entry("sentinel", "sentinel-1", true));
      List<?> shards = List.of(ScriptedProcess.shard(copy, copy));
      sentinel.answerAsSentinel(_ -> List.of("epoch", 1, "shards", shards, "processes", processes));
      node.answer(_ -> List.of("master", 0, List.of()));
      proxy.answer(
          it -> it.equals("AUTH right") ? new ScriptedProcess.ErrorReply("WRONGPASS") : "PONG");
      Path secret = directory.resolve("secret");
      PrivateFile.writeSecret(secret);
      Path file =
          Files.write(
              directory.resolve("conf"),
              List.of("control-secret-file " + secret, "requirepass right"));

      assertThat(status("--config", file.toString(), "--sentinel", sentinel.address().toString()))
          .contains("proxy-1 rejects the password that the nodes accept [configuration]");
    }
  }

  @Test
  void aRefusedNodeIsNotCalledDown() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess node = new ScriptedProcess()) {
      List<Object> copy = node.entry("node", "node-1", false);
      List<?> processes = List.of(copy, sentinel.entry("sentinel", "sentinel-1", true));
      List<?> shards = List.of(ScriptedProcess.shard(copy, copy));
      sentinel.answerAsSentinel(_ -> List.of("epoch", 1, "shards", shards, "processes", processes));
      sentinel.report(ProblemCode.PROCESS_REFUSED.of("node-1", "another secret"));
      node.answer(_ -> List.of());

      assertThat(status("--sentinel", sentinel.address().toString()))
          .contains("not ready:\n  warning: another secret [process-refused]")
          .doesNotContain("[process-down]");
    }
  }

  @Test
  void theCauseComesFirstEvenIfAMasterAnswersNoCommand() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess();
        ScriptedProcess node = new ScriptedProcess()) {
      List<Object> copy = node.entry("node", "node-1", true);
      List<?> topology =
          List.of(
              "epoch",
              1,
              "shards",
              List.of(ScriptedProcess.shard(copy, copy)),
              "processes",
              List.of(copy, sentinel.entry("sentinel", "sentinel-1", true)));
      sentinel.answerAsSentinel(_ -> topology);
      sentinel.report(ProblemCode.DISK_FAILED.of("node-1", "a full disk", "free it"));
      String address = sentinel.address().toString();

      assertThat(status("--sentinel", address))
          .contains(
              "not ready:\n  critical: a full disk [disk-failed]\n    -> free it\n", "[no-master]");

      node.answer(_ -> List.of());
      assertThat(status("--json", "--sentinel", address))
          .contains(
              "\"problems\":[{\"code\":\"disk-failed\",\"severity\":\"critical\",\"subject\":\"node-1\"")
          .doesNotContainPattern("\"missing\":\\[[^]]*a full disk");
    }
  }

  @Test
  void aClusterAtAnObsoleteLevelIsNotReadyForARollingUpgrade() throws IOException {
    try (ScriptedProcess sentinel = new ScriptedProcess()) {
      List<?> processes = List.of(sentinel.entry("sentinel", "sentinel-1", true));
      List<?> upgrade = ScriptedProcess.upgrade(4, 5, 0);
      sentinel.answerAsSentinel(
          _ -> List.of("epoch", 1, "processes", processes, "upgrade", upgrade));

      assertThat(status("--sentinel", sentinel.address().toString()))
          .containsSubsequence("not ready:", "at feature level 4", "vedette upgrade finish");
    }
  }

  private static void answerAsCluster(
      ScriptedProcess sentinel, List<Object> master, List<Object> replica) {
    List<?> processes = List.of(master, replica, sentinel.entry("sentinel", "sentinel-1", true));
    List<?> shards = List.of(ScriptedProcess.shard(master, replica));
    sentinel.answerAsSentinel(_ -> List.of("epoch", 1, "shards", shards, "processes", processes));
  }

  private static Object[] membership(String release, String state) {
    return new Object[] {"release", release, "membership", state, "membership-ms", 0};
  }

  /** Returns the report on a cluster that is not ready. */
  private static String status(String... options) {
    PrintStream console = System.out;
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    System.setOut(new PrintStream(report, true, StandardCharsets.UTF_8));
    try {
      Stream<String> line = Stream.concat(Stream.of("status"), Stream.of(options));
      assertThat(VedetteCommand.execute(line.toArray(String[]::new))).isOne();
    } finally {
      System.setOut(console);
    }
    return report.toString(StandardCharsets.UTF_8);
  }

  private static void leaveThenRefuse(ServerSocket sentinel) {
    try {
      sentinel.accept().close();
      try (Socket client = sentinel.accept()) {
        client.getOutputStream().write("-NOAUTH\r\n".getBytes(StandardCharsets.UTF_8));
        client.getInputStream().readAllBytes();
      }
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
