package io.vedette.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Checks that a closed cluster leaves nothing behind in its JVM. */
class ClusterCleanupTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Threads that the JVM or Vedette starts once and shares. */
  private static final String SHARED_THREADS =
      "(ForkJoinPool|VirtualThread|.*Poller|Cleaner|process reaper|awaitility|Attach|junit"
          + "|pages|background).*";

  @Test
  void leavesNoThreadSocketFileOrMemory() throws IOException {
    // The first cluster loads the classes, whose jars stay open.
    runCluster();
    Set<Thread> threads = Thread.getAllStackTraces().keySet();
    long files = openFiles();
    List<WeakReference<Object>> closed = new ArrayList<>();
    for (int i = 0; i < Integer.getInteger("clusters", 2); i++) {
      closed.addAll(runCluster());
      // The garbage collector would close a forgotten file too.
      assertThat(deletedOpenFiles()).isEmpty();
    }
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          System.gc();
          assertThat(Thread.getAllStackTraces().keySet())
              .filteredOn(thread -> !threads.contains(thread))
              .map(Thread::getName)
              .filteredOn(name -> !name.matches(SHARED_THREADS))
              .isEmpty();
          assertThat(openFiles()).isLessThanOrEqualTo(files);
          assertThat(closed).allMatch(it -> it.refersTo(null));
        });
  }

  private static List<WeakReference<Object>> runCluster() {
    VedetteCluster cluster = VedetteCluster.start();
    try (cluster;
        Jedis client = new Jedis(URI.create(cluster.uri()), (int) TIMEOUT.toMillis())) {
      client.set("large", "x".repeat(1 << 20));
    }
    assertThat(cluster.directory()).doesNotExist();
    return List.of(new WeakReference<>(cluster));
  }

  private static List<String> deletedOpenFiles() throws IOException {
    List<String> files = new ArrayList<>();
    for (File link :
        Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
      try {
        files.add(Files.readSymbolicLink(link.toPath()).toString());
      } catch (NoSuchFileException _) {
        // Closed since the listing.
      }
    }
    return files.stream().filter(it -> it.matches(".*/vedette-cluster-.* \\(deleted\\)")).toList();
  }

  private static long openFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getOpenFileDescriptorCount()
        : 0;
  }

  @Test
  void aMemberThatCannotStartIsNamed(@TempDir Path directory) {
    assertThatThrownBy(() -> VedetteCluster.with().set("no-such-directive", "1").start())
        .hasMessageContainingAll("node-1 cannot start", "no-such-directive");
    assertThatThrownBy(
            () -> VedetteCluster.with().set("enable-drills", "yes").directory(directory).start())
        .hasMessageContaining("would stop the whole JVM");
    assertThatThrownBy(() -> VedetteCluster.with().directory(directory).start())
        .hasMessageContaining("is not empty");
  }
}
