package io.vedette.cluster.local;

import io.vedette.cluster.Directories;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.Await;
import io.vedette.cluster.client.RespClient;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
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
  /**
   * Several times what the slowest machine needs; processes that do not work would try for ever.
   */
  private static final Duration START = Duration.ofSeconds(60);

  /** After its end a JVM writes the cache, with a second JVM. */
  private static final Duration WRITE_CACHE = Duration.ofSeconds(120);

  private static final int WARM_COMMANDS = 200;
  private static final int TIMEOUT_MS = 5000;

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
    // Beside the caches, which take more room: /tmp may be small.
    Path scratch = Files.createTempDirectory(directory, "cluster");
    recordCluster(scratch.resolve("cluster"));
    recordServer(scratch);
    Directories.delete(scratch);
  }

  private void recordCluster(Path dir) throws IOException {
    // Training runs in the background, so it must leave the default ports to the user.
    LocalCluster cluster = new LocalCluster(dir, launcher, FreePorts.search().block(1));
    ClusterOptions small =
        new ClusterOptions(2, 2, 1, 1, ClusterOptions.defaults().port() + 10_000, false, List.of());
    ClusterStateFile state = cluster.up(small, Timeout.atMost(START), System.out::println);
    try {
      warm(state.proxy());
      Await.until(START, () -> areMembers(ClusterView.look(state.inventory())));
    } finally {
      cluster.destroy(WRITE_CACHE);
    }
  }

  private void recordServer(Path dir) throws IOException {
    Address at = new Address("127.0.0.1", FreePorts.search().block(1));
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
    // It is the second start that counts, which has files to load.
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
      }
      client.call("INFO");
      client.call("COMMAND", "COUNT");
    }
  }
}
