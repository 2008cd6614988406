package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ShardView;
import io.vedette.runtime.Release;
import io.vedette.tests.process.EarlierRelease;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a rolling upgrade from the previous release and a rollback to it, under writes and with
 * failovers between the releases in both directions.
 */
class MixedReleasesIT {
  private static final int WRITES = 100;
  private static final int SHARDS = 4;
  private static final Duration WRITE_INTERVAL = Duration.ofMillis(20);

  private final Launcher earlier = EarlierRelease.launcher();
  private final Launcher current = Launcher.ofCheckout();
  private final List<String> confirmed = new ArrayList<>();
  private final List<String> continuous = new ArrayList<>();
  private TestDeployment cluster;
  private long transfers;

  /** It restarts 17 processes in turn, and each wait has its own timeout. */
  @Test
  @Timeout(value = 18, unit = TimeUnit.MINUTES)
  void aClusterKeepsServingDuringARollingUpgradeAndARollback() throws Exception {
    Path dir = TestDirectory.of("mixed-releases");
    ExternalProgram.Output up = earlier.run(WAIT_TIMEOUT, up(dir));
    assertThat(up.status()).as(up.text()).isZero();
    cluster = TestDeployment.of(dir);
    Thread writer = Thread.ofPlatform().start(this::writeContinuously);
    try {
      awaitRelease(EarlierRelease.VERSION);
      write("earlier release alone");

      replace(sentinel(0), current);
      assertThat(upgrade("hold"))
          .contains(
              "feature level 5, held until 'vedette upgrade finish'; a rollback to 0.10 is possible");
      assertThat(statusJson())
          .contains("\"featureLevel\":5,\"upgradeHeld\":true,\"rollbackPossible\":true");
      upgradeTheOthers();
      awaitRelease(Release.VERSION);
      assertThat(Servers.info(cluster.proxy(), "server")).containsEntry("redis_version", "8.6.2");

      List<Running> oneOfEachRole = List.of(sentinel(0), cluster.nodeOfMaster(0), proxy());
      oneOfEachRole.forEach(process -> replace(process, earlier));
      write("one process of each role rolled back");
      Running master = cluster.nodeOfMaster(0);
      failOver(
          "rolled back, and a master was killed",
          master.member().equals(oneOfEachRole.get(1).member()) ? earlier : current);
      oneOfEachRole.forEach(process -> replace(process, current));

      assertThat(upgrade("finish")).contains("feature level 6, which needs release 0.11");
      assertThat(statusJson())
          .contains("\"featureLevel\":6,\"upgradeHeld\":false,\"rollbackPossible\":false");
      assertEarlierReleaseIsRefused();
      writer.interrupt();
      writer.join();
      assertThat(continuous).hasSizeGreaterThan(WRITES);
      confirmed.addAll(continuous);
      write("finished");
    } finally {
      writer.interrupt();
      cluster.close();
    }
  }

  private void upgradeTheOthers() throws IOException {
    replace(otherNode(cluster.nodeOfMaster(0)), current);
    write("replica and a sentinel replaced");
    handOverOneShard();
    write("masters of both releases, behind the earlier proxy");
    createUser("through-the-earlier-proxy");
    failOver("the master of the earlier release was killed", earlier);

    replace(sentinel(1), current);
    replace(proxy(), current);
    write("proxy and two sentinels replaced");
    handOverOneShard();
    write("masters of both releases, behind the current proxy");
    createUser("through-the-current-proxy");
    failOver("the master of this release was killed", current);
    writeWithAClientPolicy();

    replace(sentinel(2), current);
    replace(cluster.nodeOfMaster(0), current);
    write("everything replaced");
  }

  /** A sentinel cannot open its journal, and a node gets no topology. Both keep their files. */
  private void assertEarlierReleaseIsRefused() {
    Running sentinel = sentinel(2);
    Running node = otherNode(cluster.nodeOfMaster(0));
    for (Running process : List.of(sentinel, node)) {
      stop(process);
      cluster.restart(process, earlier);
    }
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> {
          assertThat(sentinel(2).id().isAlive()).isFalse();
          assertThat(log(sentinel)).content().contains("needs feature level 6");
          assertThat(log(node)).content().contains("needs feature level 6");
          assertThat(cluster.view().missing())
              .anyMatch(line ->
                  line.startsWith(
                      node.member().name()
                          + " runs release "
                          + EarlierRelease.VERSION
                          + ", which does not support"));
        });
    cluster.restart(sentinel, current);
    replace(node, current);
  }

  private Path log(Running process) {
    return process.member().logFile(cluster.cluster().dir());
  }

  private String statusJson() {
    return current
        .run(WAIT_TIMEOUT, List.of("status", "--json", "--dir", cluster.cluster().dir().toString()))
        .text();
  }

  private String upgrade(String step) {
    ExternalProgram.Output output =
        current.run(
            WAIT_TIMEOUT, List.of("upgrade", step, "--dir", cluster.cluster().dir().toString()));
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }

  /** Records the keys of the acknowledged writes, and reconnects while the proxy is replaced. */
  private void writeContinuously() {
    for (int i = 0; !Thread.currentThread().isInterrupted(); i++) {
      String key = "continuous:" + i;
      try (RespClient client = cluster.connect()) {
        if (client.call("SET", key, key).is("OK")) {
          continuous.add(key);
        }
      } catch (IOException _) {
        // The write is not acknowledged.
      }
      LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
    }
  }

  /** Uses two copies, usually one per release, so that a failover has only one candidate. */
  private static List<String> up(Path dir) {
    List<String> command = new ArrayList<>(List.of("up", "--dir", dir.toString(), "--port"));
    command.add(Integer.toString(Servers.ports(1)));
    // So many shards that a proxy of the earlier release sends VEDETTE TRUNK.
    command.addAll(
        List.of("--nodes", "2", "--replicas", "1", "--shards", Integer.toString(SHARDS)));
    // Nodes of the earlier release then send it too, and this release must load the directive.
    command.addAll(List.of("--set", "appendonly=yes", "--set", "trunk-min-copies=4"));
    return command;
  }

  /** Waits until every process reports this release. */
  private void awaitRelease(String version) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> {
          ClusterView view = cluster.view();
          assertThat(view.inventory().processes())
              .map(process -> view.member(process).release())
              .containsOnly(version);
        });
  }

  private Running sentinel(int index) {
    return cluster.state().members(ProcessRole.SENTINEL).get(index);
  }

  private Running proxy() {
    return cluster.state().members(ProcessRole.PROXY).getFirst();
  }

  private Running otherNode(Running node) {
    return cluster.state().members(ProcessRole.NODE).stream()
        .filter(one -> !one.equals(node))
        .findFirst()
        .orElseThrow();
  }

  /** Stops a process with SIGTERM, and starts a release on its files. */
  private void replace(Running process, Launcher build) {
    stop(process);
    cluster.restart(process, build);
    cluster.awaitReady();
  }

  private void stop(Running process) {
    ProcessId id =
        cluster.state().members(process.member().role()).stream()
            .filter(it -> it.member().equals(process.member()))
            .findFirst()
            .orElseThrow()
            .id();
    id.signal("TERM");
    await().atMost(WAIT_TIMEOUT).until(() -> !id.isAlive());
  }

  /** Kills the master; afterwards the same release comes back as the replica. */
  private void failOver(String what, Launcher build) throws IOException {
    Running node = cluster.nodeOfMaster(0);
    Address before = cluster.masterOf(0);
    cluster.kill(node);
    await(what).atMost(WAIT_TIMEOUT).until(() -> !cluster.masterOf(0).equals(before));
    cluster.restart(node, build);
    cluster.awaitReady();
    write(what);
  }

  /** A master of the earlier release accepts the handshake for a per-client policy. */
  private void writeWithAClientPolicy() throws IOException {
    try (RespClient client = cluster.connect()) {
      client.require("CLIENT", "CONFIRM", "replica");
      assertThat(client.call("SET", "policy", "replica")).isEqualTo(new Reply.Text("OK"));
    }
  }

  /** Creates a user and waits until the nodes of both releases have it. */
  private void createUser(String name) throws IOException {
    try (RespClient client = cluster.connect()) {
      client.require("ACL", "SETUSER", name, "on");
    }
    ShardView shard = cluster.view().shards().getFirst();
    for (CopyInfo copy : List.of(shard.master(), shard.replicas().getFirst())) {
      try (RespClient node = RespClient.connect(copy.address(), (int) WAIT_TIMEOUT.toMillis())) {
        await(name)
            .atMost(WAIT_TIMEOUT)
            .until(
                () -> node.call("ACL", "USERS").items().stream().anyMatch(user -> user.is(name)));
      }
    }
  }

  /** Makes replicated writes through the proxy, and checks that all earlier ones exist. */
  private void write(String when) throws IOException {
    try (RespClient client = cluster.connect()) {
      for (int i = 0; i < WRITES; i++) {
        String key = when + ":" + i;
        assertThat(client.call("SET", key, key)).isEqualTo(new Reply.Text("OK"));
        confirmed.add(key);
      }
      writeAcrossShards(client, when);
      publish(client, when);
      assertThat(client.call("WAIT", "1", "60000")).as(when).isEqualTo(new Reply.Number(1));
      for (List<String> keys : confirmed.stream().gather(Gatherers.windowFixed(WRITES)).toList()) {
        assertThat(client.callAll(keys.stream().map(key -> List.of("GET", key)).toList()))
            .as(when)
            .isEqualTo(keys.stream().map(Reply.Text::new).toList());
      }
    }
  }

  /**
   * Publishes alone and from two coordinators, on a channel whose shard depends on the feature
   * level.
   */
  private void publish(RespClient client, String when) throws IOException {
    String script = "redis.call('publish', 'c', KEYS[1])";
    try (RespClient subscriber = cluster.connect()) {
      subscriber.require("SUBSCRIBE", "c");
      client.require("EVAL", script, "1", "a");
      client.require("EVAL", script, "1", "b");
      client.require("PUBLISH", "c", "alone");
      for (String message : List.of("a", "b", "alone")) {
        assertThat(subscriber.read().items().getLast().text()).as(when).isEqualTo(message);
      }
    }
  }

  /** Moves the master of the last shard away from that of the first, to the other release. */
  private void handOverOneShard() throws IOException {
    try (RespClient sentinel = Servers.connect(cluster.sentinels().getFirst())) {
      await()
          .atMost(WAIT_TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .until(() -> {
            boolean isMixed = !cluster.nodeOfMaster(SHARDS - 1).equals(cluster.nodeOfMaster(0));
            if (!isMixed) {
              sentinel.call("SENTINEL", "FAILOVER", "shard-" + (SHARDS - 1));
            }
            return isMixed;
          });
    }
    cluster.awaitReady();
  }

  /**
   * Lets each of the first and the last shard coordinate. Key b is on the first, and a on the last.
   */
  private void writeAcrossShards(RespClient client, String when) throws IOException {
    String script =
        "redis.call('incr', KEYS[1]) redis.call('rpush', '{' .. ARGV[1] .. '}list', 1)"
            + " return {redis.call('incr', ARGV[1]), #redis.call('keys', '{[ab]}list')}";
    for (List<String> keys : List.of(List.of("a", "b"), List.of("b", "a"))) {
      String first = keys.getFirst();
      String second = keys.getLast();
      assertThat(client.require("EVAL", script, "1", first, second).items().getFirst())
          .as(when)
          .isEqualTo(new Reply.Number(++transfers));
      client.require("LMOVE", "{" + second + "}list", "{" + first + "}moved", "LEFT", "LEFT");
      client.require("RENAME", "{" + first + "}moved", "{" + second + "}renamed");
      List<Reply> replies =
          client.callAll(
              List.of(
                  List.of("WATCH", first, second),
                  List.of("MULTI"),
                  List.of("INCR", first),
                  List.of("INCR", second),
                  List.of("LPOP", "{" + second + "}renamed"),
                  List.of("EXEC")));
      Reply count = new Reply.Number(++transfers);
      assertThat(replies.getLast().items())
          .as(when)
          .containsExactly(count, count, new Reply.Text("1"));
    }
  }
}
