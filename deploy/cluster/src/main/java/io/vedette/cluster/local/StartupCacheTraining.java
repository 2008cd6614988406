package io.vedette.cluster.local;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.Directories;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs each kind of process once so that its JVM records the classes that it uses. The launcher
 * builds startup caches from the recordings, which roughly halve the startup time. A cache is valid
 * only for the exact jars that it was built with; otherwise the launcher ignores it.
 */
public final class StartupCacheTraining {
  /** Generous even for a slow machine. Without a limit, broken processes would retry forever. */
  private static final Duration START = Duration.ofSeconds(60);

  /** On a busy machine, the processes start their membership one at a time, after a minute. */
  private static final Duration JOIN = Duration.ofSeconds(180);

  /** On exit, a JVM starts a second JVM to write the cache. */
  private static final Duration WRITE_CACHE = Duration.ofSeconds(120);

  private static final int WARM_COMMANDS = 200;
  private static final String SCRIPT =
      "local n = redis.call('INCR', KEYS[1]) if n == 0 then return nil end return n + ";

  /** The wait for one reply. A busy machine can delay a cold JVM for many seconds. */
  private static final int TIMEOUT_MS = 120_000;

  private final Path directory;
  private final Launcher launcher;

  /**
   * @param directory gets {@code server.aot}, {@code node.aot}, {@code proxy.aot}, {@code
   *     sentinel.aot}
   */
  public StartupCacheTraining(Path directory) {
    this.directory = directory;
    this.launcher = Launcher.ofCheckout().recordingInto(directory);
  }

  /** Records all roles; blocking. */
  public void run() throws IOException {
    // Use the cache directory, because /tmp may be small.
    Path scratch = Files.createTempDirectory(directory, "cluster");
    recordCluster(scratch.resolve("cluster"));
    recordServer(scratch);
    Directories.delete(scratch);
  }

  private void recordCluster(Path dir) throws IOException {
    // The user may start a cluster meanwhile, so training leaves the default ports free.
    LocalCluster cluster = new LocalCluster(dir, launcher, FreePorts.search().block(1));
    ClusterOptions small =
        new ClusterOptions(
            2,
            2,
            1,
            2,
            ClusterOptions.defaults().port() + 10_000,
            false,
            DurabilityPreset.SAFE.settings());
    ClusterStateFile state = cluster.up(small, Timeout.whileProgressing(), System.out::println);
    try {
      warm(state.proxy());
      Await.until(JOIN, () -> areMembers(ClusterView.look(state.inventory())));
      failOver(cluster, state);
    } finally {
      cluster.destroy(WRITE_CACHE);
    }
  }

  /**
   * Takes the recorded processes, the first of each role, through a crash and a handover. Otherwise
   * the first real failover would have to load and link that code.
   */
  private static void failOver(LocalCluster cluster, ClusterStateFile state) throws IOException {
    ClusterStateFile.Running crashing = state.members(ProcessRole.NODE).getLast();
    crashing.id().signal("KILL");
    Await.until(START, () -> !crashing.id().isAlive());
    ClusterStateFile restarted = cluster.restart(state, crashing.member());
    cluster.awaitReady(restarted, Timeout.whileProgressing(), System.out::println);
    warm(restarted.proxy());
    // Another sentinel leads the handover, so that the recorded sentinel runs the voting code.
    long epoch = firstShard(restarted).epoch();
    try (RespClient sentinel = RespClient.connect(restarted.sentinels().getLast(), TIMEOUT_MS)) {
      String shard = firstShard(restarted).name();
      Await.until(START, () -> requestsHandover(sentinel, shard));
    }
    Await.until(START, () -> firstShard(restarted).epoch() > epoch);
    cluster.awaitReady(restarted, Timeout.whileProgressing(), System.out::println);
  }

  private static ShardView firstShard(ClusterStateFile state) {
    return ClusterView.look(state.inventory()).shards().getFirst();
  }

  private static boolean requestsHandover(RespClient sentinel, String shard) {
    try {
      return sentinel.call("SENTINEL", "FAILOVER", shard).is("OK");
    } catch (IOException _) {
      return false;
    }
  }

  private void recordServer(Path dir) throws IOException {
    Address at = Address.local(FreePorts.search().block(1));
    List<String> arguments =
        List.of(
            "server",
            "--bind",
            at.host(),
            "--port",
            Integer.toString(at.port()),
            "--dir",
            dir.toString(),
            "--appendonly",
            "yes");
    // The second start is the one that matters, because it loads data files.
    for (int start = 0; start < 2; start++) {
      ProcessId server = launcher.start(dir.resolve("server.log"), arguments);
      try {
        Await.until(START, () -> !server.isAlive() || serves(at));
        warm(at);
      } finally {
        server.signal("TERM");
        Await.until(WRITE_CACHE, () -> !server.isAlive());
      }
    }
  }

  private static boolean serves(Address at) {
    try (RespClient client = RespClient.connect(at, TIMEOUT_MS)) {
      return client.call("SET", "key", "value").is("OK");
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean areMembers(ClusterView view) {
    return view.inventory().processes().stream()
        .allMatch(process -> view.member(process).state().equals("member"));
  }

  private static void warm(Address at) throws IOException {
    try (RespClient client = RespClient.connect(at, TIMEOUT_MS)) {
      for (int i = 0; i < WARM_COMMANDS; i++) {
        client.call("SET", "key:" + i, "value");
        client.call("GET", "key:" + i);
        client.call("INCR", "counter");
        client.call("EVAL", SCRIPT + i, "1", "counter");
      }
      client.call("INFO");
      client.call("COMMAND", "COUNT");
    }
  }
}
