package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.NoSentinelReachableException;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.MemberView;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Joins a node to a secured cluster, given only one member's address. */
class JoinIT {
  private static final String NAME = "node-9";

  private final Path directory = TestDirectory.of("join-newcomer");
  private TestDeployment cluster;
  private int port;
  private ProcessId newcomer = ProcessId.NONE;

  @AfterEach
  void end() {
    newcomer.signal("KILL");
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aNodeJoinsThroughASeedNodeAndRestartsWithoutIt() throws Exception {
    cluster = TestDeployment.startSmall("join", 1);
    port = Servers.ports(2);
    try (RespClient client = cluster.connect()) {
      assertThat(client.call("SET", "key", "value")).isEqualTo(new Reply.Text("OK"));
    }
    Running master = cluster.nodeOfMaster(0);
    Running contact =
        cluster.state().members(ProcessRole.NODE).stream()
            .filter(one -> !one.equals(master))
            .findFirst()
            .orElseThrow();
    configure(contact);
    start();
    assertThat(awaitState("member").zone()).isEqualTo("rack 9");
    allowReplicas(2);
    awaitCopy();

    end("TERM");
    awaitState("left");
    cluster.kill(contact);
    start();
    awaitCopy();
  }

  private void configure(Running contact) throws IOException {
    Path secret = cluster.cluster().dir().resolve("config/control.secret");
    PrivateFile.write(
        directory.resolve("node.conf"),
        List.of(
            "name " + NAME,
            "availability-zone \"rack 9\"",
            "port-base " + port,
            "control-port " + (port + 1),
            "dir " + directory.resolve("data"),
            "control-secret-file " + secret,
            "join " + contact.member().controlAddress()));
  }

  private void start() {
    newcomer =
        Launcher.ofCheckout()
            .start(
                directory.resolve("log"),
                List.of("node", "--config", directory.resolve("node.conf").toString()));
  }

  private void end(String signal) {
    newcomer.signal(signal);
    await().atMost(WAIT_TIMEOUT).until(() -> !newcomer.isAlive());
  }

  /** Returns the sentinel's view, which includes processes that have joined. */
  private ClusterView view() {
    return ClusterView.look(ClusterInventory.of(cluster.sentinels(), cluster.state().access()));
  }

  private MemberView awaitState(String state) {
    return await(state)
        .atMost(WAIT_TIMEOUT)
        .ignoreException(NoSentinelReachableException.class)
        .until(this::member, member -> member.filter(it -> it.state().equals(state)).isPresent())
        .orElseThrow();
  }

  private Optional<MemberView> member() {
    ClusterView view = view();
    return view.inventory().processes().stream()
        .filter(one -> one.name().equals(NAME))
        .findFirst()
        .map(view::member);
  }

  /** Tolerates a concurrent restart of the sentinel. */
  private void awaitCopy() {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreException(NoSentinelReachableException.class)
        .until(this::hasCopy);
  }

  private boolean hasCopy() {
    Address copy = Address.local(port);
    return view().shards().stream()
        .flatMap(shard -> shard.replicas().stream())
        .anyMatch(one -> one.address().equals(copy) && one.linkUp());
  }

  private void allowReplicas(int replicas) throws IOException {
    Running sentinel = cluster.state().members(ProcessRole.SENTINEL).getFirst();
    Path file = sentinel.member().configFile(cluster.cluster().dir());
    PrivateFile.write(
        file,
        Files.readAllLines(file).stream()
            .map(line -> line.startsWith("replicas ") ? "replicas " + replicas : line)
            .map(line -> line.startsWith("nodes ") ? "nodes " + (replicas + 1) : line)
            .toList());
    sentinel.id().signal("TERM");
    await().atMost(WAIT_TIMEOUT).until(() -> !sentinel.id().isAlive());
    cluster.restart(sentinel);
  }
}
