package io.vedette.tests.process.memory;

import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The processes that {@link MemoryPressureIT} tests: a server and its replica, or a cluster.
 *
 * @param address the address for clients
 */
record PressureTarget(
    Address address,
    List<Address> masters,
    List<Address> replicas,
    List<Member> members,
    long maxMemoryBytes,
    Runnable shutdown)
    implements AutoCloseable {
  private static final Pattern FAILURE =
      Pattern.compile(
          "OutOfMemoryError|fatal error|Protocol error|Error trying to save|AOF rewrite failed|Could not create a snapshot"
              + "|Failed to load the snapshot|Full resync from .* failed");

  /** A process. Only those that hold data are subject to {@code maxmemory}. */
  record Member(String name, ProcessId id, Path log, boolean holdsData) {}

  static PressureTarget server(String name, long maxMemoryBytes, String jvmOptions) {
    String[] directives = {
      "--maxmemory", Long.toString(maxMemoryBytes), "--appendonly", "yes", "--save", ""
    };
    TestServer master = TestServer.startWithJvmOptions(jvmOptions, name + "-master", directives);
    try {
      TestServer replica =
          TestServer.startWithJvmOptions(
              jvmOptions,
              name + "-replica",
              Stream.concat(
                      Stream.of(directives),
                      Stream.of("--replicaof", master.address().host(), master.port()))
                  .toArray(String[]::new));
      return new PressureTarget(
          master.address(),
          List.of(master.address()),
          List.of(replica.address()),
          List.of(member("master", master), member("replica", replica)),
          maxMemoryBytes,
          () -> List.of(replica, master).forEach(TestServer::close));
    } catch (RuntimeException | AssertionError e) {
      master.close();
      throw e;
    }
  }

  private static Member member(String name, TestServer server) {
    return new Member(name, server.process(), server.directory().resolve("server.log"), true);
  }

  /** Starts two nodes that each have a copy of every shard. */
  static PressureTarget cluster(String name, int shards, long maxMemoryBytes, String jvmOptions) {
    TestDeployment cluster =
        TestDeployment.startSmall(
            Launcher.ofCheckout().withJvmOptions(jvmOptions),
            name,
            shards,
            "maxmemory=" + maxMemoryBytes,
            "appendonly=yes",
            "repl-backlog-shared=yes",
            // The masters and slots must stay where they are, even on a busy machine.
            "spread-after-milliseconds=0",
            "balance-after-milliseconds=0",
            "down-after-milliseconds=" + Servers.TIMEOUT_MS);
    try {
      List<Address> masters = new ArrayList<>();
      List<Address> replicas = new ArrayList<>();
      // A view has no shards if the only sentinel stalls.
      ClusterView view =
          await()
              .atMost(Servers.WAIT_TIMEOUT)
              .until(cluster::view, it -> it.shards().size() == shards);
      for (var shard : view.shards()) {
        masters.add(shard.master().address());
        shard.replicas().forEach(replica -> replicas.add(replica.address()));
      }
      List<Member> members = new ArrayList<>();
      for (Running process : cluster.state().processes()) {
        Path log = process.member().logFile(cluster.cluster().dir());
        boolean isNode = process.member().role() == ProcessRole.NODE;
        members.add(new Member(process.member().name(), process.id(), log, isNode));
      }
      return new PressureTarget(
          cluster.proxy(),
          masters,
          replicas,
          members,
          maxMemoryBytes,
          () -> {
            ProcessId.signal("KILL", members.stream().map(Member::id).toList());
            cluster.close();
          });
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Deletes all data, and waits until every copy has this eviction policy. */
  void reset(String policy) throws IOException {
    try (RespClient client = Servers.connect(address)) {
      client.require("FLUSHALL");
      client.require("CONFIG", "SET", "maxmemory-policy", policy);
    }
    for (Address copy : Stream.concat(masters.stream(), replicas.stream()).toList()) {
      if (!isCluster()) {
        Servers.call(copy, "CONFIG", "SET", "maxmemory-policy", policy);
      }
      await()
          .atMost(Servers.WAIT_TIMEOUT)
          .pollDelay(Duration.ZERO)
          .until(() -> policy.equals(Servers.info(copy, "memory").get("maxmemory_policy")));
    }
    replicas.forEach(Servers::awaitLink);
  }

  boolean isCluster() {
    return !masters.contains(address);
  }

  List<Path> logDirectories() {
    return members.stream().map(member -> member.log().getParent()).distinct().toList();
  }

  /** Returns the first lines of each log that report a failure. */
  List<String> problemsInLogs() throws IOException {
    List<String> problems = new ArrayList<>();
    for (Member member : members) {
      try (Stream<String> lines = Files.lines(member.log(), StandardCharsets.ISO_8859_1)) {
        lines
            .filter(FAILURE.asPredicate())
            .limit(3)
            .forEach(line -> problems.add(member.name() + " logged: " + line));
      }
    }
    return problems;
  }

  @Override
  public void close() {
    shutdown.run();
  }
}
