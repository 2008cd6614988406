package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A real cluster for a test, with methods that operate it and inject faults. {@link #close} stops
 * it.
 */
public final class TestDeployment implements AutoCloseable {

  private final LocalCluster cluster;
  private ClusterStateFile state;

  private TestDeployment(LocalCluster cluster, ClusterStateFile state) {
    this.cluster = cluster;
    this.state = state;
  }

  /** Three nodes and three sentinels; each shard has a copy on every node. */
  public static TestDeployment start(String name, int shards, String... settings) {
    return start(name, 3, shards, 3, 0, settings);
  }

  /** Like {@link #start}, with one node and one sentinel in each of three zones. */
  static TestDeployment startInZones(String name, int shards, String... settings) {
    return start(name, 3, shards, 3, 3, settings);
  }

  /**
   * Two nodes and one sentinel, which are ready in half the time: for what a proxy does, where no
   * majority matters.
   */
  public static TestDeployment startSmall(String name, int shards, String... settings) {
    return start(name, 2, shards, 1, 0, settings);
  }

  private static TestDeployment start(
      String name, int nodes, int shards, int sentinels, int zones, String... settings) {
    return Servers.onFreePort(port -> start(port, name, nodes, shards, sentinels, zones, settings));
  }

  private static TestDeployment start(
      int port, String name, int nodes, int shards, int sentinels, int zones, String... settings) {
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
            zones);
    LocalCluster cluster = new LocalCluster(dir, Launcher.ofCheckout());
    return new TestDeployment(
        cluster, cluster.up(options, Timeout.whileProgressing(), System.out::println));
  }

  /** A cluster that somebody else started in this folder. */
  static TestDeployment of(Path dir) {
    LocalCluster cluster = new LocalCluster(dir, Launcher.ofCheckout());
    return new TestDeployment(cluster, cluster.require());
  }

  LocalCluster cluster() {
    return cluster;
  }

  ClusterStateFile state() {
    return state;
  }

  public List<Address> sentinels() {
    return state.sentinels();
  }

  /** Where its proxy listens. */
  public Address proxy() {
    return state.proxy();
  }

  /**
   * What the sentinels know and the copies say. On a busy machine no sentinel may answer as soon as
   * a look wants it; they are asked again then.
   */
  public ClusterView view() {
    ClusterView[] latest = new ClusterView[1];
    Await.until(
        WAIT_TIMEOUT,
        () -> {
          latest[0] = ClusterView.look(state.inventory());
          return latest[0].shards().size() == state.shards();
        });
    return latest[0];
  }

  /** Where the shard's master listens. */
  public Address masterOf(int shard) {
    return view().shards().get(shard).master().address();
  }

  /** The node that hosts the shard's master. */
  public Running nodeOfMaster(int shard) {
    return state.nodeAt(masterOf(shard)).orElseThrow();
  }

  /** A connection through the proxy. */
  RespClient connect() throws IOException {
    return RespClient.connect(proxy(), TIMEOUT_MS, state.password());
  }

  /** Kills it and waits until it is gone. */
  public void kill(Running process) {
    process.id().signal("KILL");
    assertThat(Await.until(WAIT_TIMEOUT, () -> !process.id().isAlive())).isTrue();
  }

  /** Stops it where it is; returns when no thread of it runs any more. */
  void pause(Running process) {
    process.id().signal("STOP");
    assertThat(Await.until(WAIT_TIMEOUT, process.id()::isHalted)).isTrue();
  }

  void resume(Running process) {
    process.id().signal("CONT");
  }

  public void restart(Running process) {
    state = cluster.restart(state, process.member());
  }

  /** The same with the jars of another build. */
  void restart(Running process, Launcher build) {
    state = new LocalCluster(cluster.dir(), build).restart(state, process.member());
  }

  /** As {@code vedette restart NAMES} does it. */
  void restart(List<String> names) {
    state = cluster.restart(names, Timeout.whileProgressing(), System.out::println);
  }

  /** Waits until every shard has a master, and its replicas are in sync. */
  public void awaitReady() {
    // A drill starts processes anew as well.
    state = ClusterStateFile.load(cluster.dir()).orElse(state);
    cluster.awaitReady(state, Timeout.whileProgressing(), System.out::println);
  }

  @Override
  public void close() {
    cluster.destroy();
  }
}
