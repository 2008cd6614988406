package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ClusterProcesses;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ShardView;
import io.vedette.embedded.VedetteCluster;
import io.vedette.embedded.VedetteClusterOptions;
import io.vedette.embedded.VedetteMember;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A real cluster for a test, with methods that operate it and inject faults. {@link #close} stops
 * it.
 */
public final class TestDeployment implements AutoCloseable {

  /**
   * A setting for tests that an unplanned failover would fail. A killed master is still replaced at
   * once.
   */
  public static final String TOLERATE_STALLS = "down-after-milliseconds=5000";

  private final LocalCluster cluster;
  private ClusterStateFile state;

  /** Null if the members are processes. */
  private EmbeddedDeployment embedded;

  private TestDeployment(LocalCluster cluster, ClusterStateFile state) {
    this.cluster = cluster;
    this.state = state;
  }

  /** Like {@link #start}, but in this JVM. Use it unless the test is about processes. */
  public static TestDeployment embed(String name, int shards, String... settings) {
    return embed(VedetteCluster.with().shards(shards), name, settings);
  }

  /** Like {@link #startSmall}, but in this JVM. */
  public static TestDeployment embedSmall(String name, int shards, String... settings) {
    return embed(VedetteCluster.with().shards(shards).nodes(2).sentinels(1), name, settings);
  }

  public static TestDeployment embed(
      VedetteClusterOptions options, String name, String... settings) {
    Path dir = TestDirectory.of(name);
    EmbeddedDeployment embedded = new EmbeddedDeployment(options.directory(dir), settings);
    TestDeployment deployment =
        new TestDeployment(new LocalCluster(dir, Launcher.ofCheckout()), embedded.state());
    deployment.embedded = embedded;
    return deployment;
  }

  /** Three nodes and three sentinels; each shard has a copy on every node. */
  public static TestDeployment start(String name, int shards, String... settings) {
    return start(Launcher.ofCheckout(), name, 3, shards, 3, 0, settings);
  }

  /** Like {@link #start}, with one node and one sentinel in each of three zones. */
  static TestDeployment startInZones(String name, int shards, String... settings) {
    return start(Launcher.ofCheckout(), name, 3, shards, 3, 3, settings);
  }

  /** Starts two nodes and one sentinel, in half the time. For proxy tests that need no majority. */
  public static TestDeployment startSmall(String name, int shards, String... settings) {
    return startSmall(Launcher.ofCheckout(), name, shards, settings);
  }

  public static TestDeployment startSmall(
      Launcher launcher, String name, int shards, String... settings) {
    return start(launcher, name, 2, shards, 1, 0, settings);
  }

  private static TestDeployment start(
      Launcher launcher,
      String name,
      int nodes,
      int shards,
      int sentinels,
      int zones,
      String... settings) {
    return Servers.onFreePort(
        port -> start(port, launcher, name, nodes, shards, sentinels, zones, settings));
  }

  private static TestDeployment start(
      int port,
      Launcher launcher,
      String name,
      int nodes,
      int shards,
      int sentinels,
      int zones,
      String... settings) {
    Path dir = TestDirectory.of(name);
    ClusterOptions options =
        new ClusterOptions(
                nodes,
                shards,
                nodes - 1,
                sentinels,
                port,
                true,
                Stream.of(settings).map(Setting::parse).toList(),
                zones)
            .withDefaults(DurabilityPreset.OFF);
    LocalCluster cluster = new LocalCluster(dir, launcher);
    return new TestDeployment(
        cluster, cluster.up(options, Timeout.whileProgressing(), System.out::println));
  }

  /** Attaches to the cluster that is running in this directory. */
  public static TestDeployment of(Path dir) {
    LocalCluster cluster = new LocalCluster(dir, Launcher.ofCheckout());
    return new TestDeployment(cluster, cluster.require());
  }

  public LocalCluster cluster() {
    return cluster;
  }

  public ClusterStateFile state() {
    return state;
  }

  public List<Address> sentinels() {
    return state.sentinels();
  }

  public Address proxy() {
    return state.proxy();
  }

  /** Returns the cluster's state. Retries, because sentinels can time out on a busy machine. */
  public ClusterView view() {
    ClusterView[] latest = new ClusterView[1];
    Await.until(
        WAIT_TIMEOUT,
        () -> {
          latest[0] = ClusterView.look((embedded == null ? state : embedded.state()).inventory());
          return latest[0].shards().size() == state.shards();
        });
    return latest[0];
  }

  public Address masterOf(int shard) {
    return view().shards().get(shard).master().address();
  }

  /** Returns the addresses of all masters and replicas. */
  public List<Address> copies() {
    return view().shards().stream()
        .flatMap(shard -> Stream.concat(Stream.of(shard.master()), shard.replicas().stream()))
        .map(CopyInfo::address)
        .toList();
  }

  /** Changes a database-wide setting, and waits until every copy reports this value. */
  public void configure(String directive, String value) throws IOException {
    try (RespClient client = connect()) {
      client.require("CONFIG", "SET", directive, value);
    }
    for (Address copy : copies()) {
      await()
          .pollDelay(Duration.ZERO)
          .atMost(WAIT_TIMEOUT)
          .until(
              () -> Servers.call(copy, "CONFIG", "GET", directive).items().getLast().text(),
              value::equals);
    }
  }

  /** The node that hosts the shard's master. */
  public Running nodeOfMaster(int shard) {
    return state.nodeAt(masterOf(shard)).orElseThrow();
  }

  /**
   * Moves a shard's master to a replica. If a copy stalls for 1.5 s, the sentinels reappoint the
   * old master by design, so that outcome is accepted once.
   */
  public void handOver(int shard) throws IOException {
    if (!tryHandOver(shard)) {
      System.out.println("the sentinels kept the master of shard " + shard + "; asking again");
      assertThat(tryHandOver(shard)).as("the second handover changed the master").isTrue();
    }
  }

  private boolean tryHandOver(int shard) throws IOException {
    ShardView before = view().shards().get(shard);
    try (RespClient sentinel =
        RespClient.connect(sentinels().getFirst(), TIMEOUT_MS, state.access())) {
      // Rejected until the sentinel knows of a replica that is in sync.
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> sentinel.call("SENTINEL", "FAILOVER", before.name()).is("OK"));
    }
    ShardView after =
        await()
            .atMost(WAIT_TIMEOUT)
            .until(() -> view().shards().get(shard), it -> it.epoch() > before.epoch());
    return !after.master().address().equals(before.master().address());
  }

  /** A connection through the proxy. */
  public RespClient connect() throws IOException {
    return RespClient.connect(proxy(), TIMEOUT_MS, state.password());
  }

  /** Kills a process and waits for its exit. */
  public void kill(Running process) {
    if (embedded != null) {
      embedded.apply(process.member().name(), VedetteMember::crash);
      return;
    }
    process.id().signal("KILL");
    assertThat(Await.until(WAIT_TIMEOUT, () -> !process.id().isAlive())).isTrue();
  }

  /** Sends SIGSTOP and waits until all threads are suspended. */
  public void pause(Running process) {
    assertThat(embedded).as("only a process can be paused").isNull();
    process.id().signal("STOP");
    assertThat(Await.until(WAIT_TIMEOUT, process.id()::isHalted)).isTrue();
  }

  public void resume(Running process) {
    process.id().signal("CONT");
  }

  public void restart(Running process) {
    if (embedded != null) {
      embedded.apply(process.member().name(), VedetteMember::restart);
      return;
    }
    state = cluster.restart(state, process.member());
  }

  /** Restarts a process with the jars of another build. */
  public void restart(Running process, Launcher build) {
    state = new LocalCluster(cluster.dir(), build).restart(state, process.member());
  }

  /** Performs a rolling restart, like {@code vedette restart NAMES}. */
  public void restart(List<String> names) {
    if (embedded != null) {
      for (String name : names) {
        embedded.apply(name, VedetteMember::restart);
        awaitReady();
      }
      return;
    }
    state = cluster.restart(names, Timeout.whileProgressing(), System.out::println);
  }

  /** Resumes the paused processes, restarts the dead ones, and waits until the cluster is ready. */
  public void revive() {
    if (embedded != null) {
      embedded.revive();
      return;
    }
    ProcessId.signal("CONT", cluster.require().processes().stream().map(Running::id).toList());
    state = cluster.restartStopped(Timeout.whileProgressing(), System.out::println);
  }

  /** Waits until every shard has a master, and its replicas are in sync. */
  public void awaitReady() {
    if (embedded != null) {
      embedded.awaitReady();
      return;
    }
    // A drill may have restarted processes.
    state = ClusterStateFile.load(cluster.dir()).orElse(state);
    cluster.awaitReady(state, Timeout.whileProgressing(), System.out::println);
  }

  /** Kills the processes, because saving their data would only cost time. */
  @Override
  public void close() {
    if (embedded != null) {
      embedded.close();
      return;
    }
    ProcessId.signal(
        "KILL",
        ClusterProcesses.of(cluster.dir()).stream().map(ClusterProcesses.Found::id).toList());
    cluster.destroy();
  }
}
