package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a cluster keeps its data across a shutdown and restart. */
class PersistentClusterIT {
  private final Path dir = TestDirectory.of("kept cluster");
  private final LocalCluster cluster = new LocalCluster(dir, Launcher.ofCheckout());

  @AfterEach
  void end() {
    cluster.destroy();
  }

  @Test
  void upRestoresTheStateSavedByDown() throws IOException {
    String port = Integer.toString(Servers.ports(1));
    succeed("up", "--port", port, "--nodes", "2", "--sentinels", "1", "--set=maxclients=321");
    assertThat(Servers.call(proxy(), "SET", "kept", "1")).isEqualTo(new Reply.Text("OK"));
    assertThat(Servers.call(proxy(), "CONFIG", "SET", "slowlog-max-len", "77"))
        .isEqualTo(new Reply.Text("OK"));
    Address sentinel = ClusterStateFile.load(dir).orElseThrow().sentinels().getFirst();
    assertThat(Servers.call(sentinel, "CONFIG", "SET", "lua-time-limit", "770"))
        .isEqualTo(new Reply.Text("OK"));

    aProcessThatHasEndedIsStartedAgain();
    nothingIsLeftWithoutTheListOfProcesses();
    anotherNumberOfShardsIsRefused();
    portsThatAreTakenAreReplaced();
    onlyAnOptionDeletes();
  }

  private void aProcessThatHasEndedIsStartedAgain() {
    Running node = node();
    node.id().signal("KILL");
    node.id().awaitExit();
    ExternalProgram.Output status = run("status");
    assertThat(status.status()).as(status.text()).isEqualTo(1);
    assertThat(succeed("up"))
        .contains(node.member().name() + " was not running", "already", "shard-0");
    assertThat(succeed("status")).doesNotContain("not ready");
  }

  private void nothingIsLeftWithoutTheListOfProcesses() throws IOException {
    List<Running> processes = ClusterStateFile.load(dir).orElseThrow().processes();
    Files.move(dir.resolve("cluster.state"), dir.resolve("former.state"));
    assertThat(succeed("down")).contains("stopped 4 processes");
    assertThat(processes).noneMatch(one -> one.id().isAlive());
  }

  private void anotherNumberOfShardsIsRefused() {
    ExternalProgram.Output up = run("up", "--shards", "2");
    assertThat(up.status()).isEqualTo(1);
    assertThat(up.text()).contains("--shards 1", "--delete-data");
  }

  private void portsThatAreTakenAreReplaced() throws IOException {
    ProcessId saving = interruptDownWhileANodeSaves();
    Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
    int port = portOf("node-1", "port-base");
    int control = portOf("sentinel-1", "control-port");
    try (ServerSocket one = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        ServerSocket two = new ServerSocket(control, 1, InetAddress.getLoopbackAddress())) {
      assertThat(one.isBound() && two.isBound()).isTrue();
      assertThat(succeed("up")).contains("existing data was loaded").doesNotContain("already");
      assertThat(saving.isAlive()).isFalse();
    }
    assertThat(portOf("node-1", "port-base")).isNotEqualTo(port);
    assertThat(Files.readAllLines(dir.resolve("config/node-1.conf"))).contains("maxclients 321");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(dir)))
        .isEqualTo("rwx------");
    assertThat(Servers.call(proxy(), "GET", "kept")).isEqualTo(new Reply.Text("1"));
    assertThat(Servers.call(proxy(), "CONFIG", "GET", "slowlog-max-len").items())
        .contains(new Reply.Text("77"));
    assertThat(Servers.call(proxy(), "CONFIG", "GET", "busy-reply-threshold").items())
        .contains(new Reply.Text("770"));
  }

  /** Replaces the node with a script that ignores the first request to stop. */
  private ProcessId interruptDownWhileANodeSaves() throws IOException {
    Files.move(dir.resolve("former.state"), dir.resolve("cluster.state"));
    Path log = dir.resolve("saving.log");
    String script =
        "trap 'trap - TERM; echo saving' TERM; echo running; while :; do sleep 0.1; done";
    Process node =
        new ProcessBuilder("sh", "-c", script, "node", "--config", dir + "/config/node-1.conf")
            .redirectOutput(log.toFile())
            .start();
    await().atMost(WAIT_TIMEOUT).until(() -> Files.readString(log).contains("running"));
    ProcessId down =
        Launcher.ofCheckout()
            .start(dir.resolve("down.log"), List.of("down", "--dir", dir.toString()));
    await().atMost(WAIT_TIMEOUT).until(() -> Files.readString(log).contains("saving"));
    down.signal("KILL");
    return ProcessId.of(node.pid());
  }

  private void onlyAnOptionDeletes() throws IOException {
    ExternalProgram.Output refused = run("up", "--delete-data");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.text()).contains("a cluster is running in");
    succeed("down");
    assertThat(succeed("up", "--delete-data", "--nodes", "1", "--shards", "1", "--sentinels", "1"))
        .contains("deleting " + dir.resolve("data"));
    assertThat(Servers.call(proxy(), "GET", "kept")).isEqualTo(new Reply.Nil());
  }

  private Running node() {
    return ClusterStateFile.load(dir).orElseThrow().members(ProcessRole.NODE).getFirst();
  }

  private Address proxy() {
    return ClusterStateFile.load(dir).orElseThrow().proxy();
  }

  private int portOf(String name, String directive) throws IOException {
    return Files.readAllLines(dir.resolve("config").resolve(name + ".conf")).stream()
        .filter(line -> line.startsWith(directive + " "))
        .mapToInt(line -> Integer.parseInt(line.substring(directive.length() + 1)))
        .findFirst()
        .orElseThrow();
  }

  private String succeed(String... arguments) {
    ExternalProgram.Output output = run(arguments);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  private ExternalProgram.Output run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--dir", dir.toString()));
    return Launcher.ofCheckout().run(WAIT_TIMEOUT, all);
  }
}
