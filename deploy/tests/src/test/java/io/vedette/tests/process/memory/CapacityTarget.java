package io.vedette.tests.process.memory;

import static io.vedette.tests.process.ContainerHost.quote;
import static io.vedette.tests.process.Installation.bash;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Runs large operations on a server, or on a proxy with one node, and checks that each process
 * stays within its memory limit. No cgroup enforces the limit.
 */
final class CapacityTarget implements AutoCloseable {
  private static final long LIMIT_BYTES = 512L << 20;
  private static final long MAX_IDLE_BYTES = 240L << 20;

  /** Processes that keep their memory for longer are replaced. */
  private static final Duration MAX_SHRINK_WAIT = Duration.ofSeconds(15);

  private static final int MB = 1_000_000;

  private final Launcher launcher;
  private final boolean hasProxy;
  private final long marginBytes;
  private final Map<ProcessId, Path> logs = new LinkedHashMap<>();
  private Address address;
  private Address master;
  private ProcessId dataProcess;
  private Runnable shutdown;

  CapacityTarget(Launcher launcher, boolean hasProxy, long marginBytes) {
    this.launcher = launcher.withJvmOptions("-XX:MaxRAM=" + LIMIT_BYTES);
    this.hasProxy = hasProxy;
    this.marginBytes = marginBytes;
  }

  /** Runs an operation, and returns why it failed. */
  Optional<String> attempt(LargeOperation operation, int megabytes) throws IOException {
    prepare();
    String label = this + ", " + operation + ", " + megabytes + " MB: ";
    Optional<String> problem = Optional.empty();
    try {
      operation.run(address, megabytes * MB);
    } catch (IOException e) {
      problem = Optional.of(label + e.getMessage());
    }
    try (RespClient client = Servers.connect(address)) {
      long peakBytes = checkMemory();
      System.out.println(problem.orElse(label + "works") + "; peak MiB: " + (peakBytes >> 20));
      client.require("FLUSHALL");
      Servers.call(master, "MEMORY", "PURGE");
    } catch (IOException e) {
      problem = Optional.of(label + e.getMessage());
      System.out.println(problem.get());
      close();
    }
    return problem;
  }

  /** Makes the result independent of the previous operation's garbage. */
  private void prepare() throws IOException {
    if (logs.isEmpty() || !Await.until(MAX_SHRINK_WAIT, this::hasShrunk)) {
      close();
      start();
    }
    for (ProcessId process : logs.keySet()) {
      Servers.resetPeakResidentBytes(process);
    }
  }

  private boolean hasShrunk() {
    try {
      return Servers.residentBytes(dataProcess) < MAX_IDLE_BYTES;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void start() {
    if (hasProxy) {
      TestDeployment cluster = Servers.onFreePort(this::startCluster);
      shutdown = cluster::close;
      address = cluster.proxy();
      master = cluster.view().shards().getFirst().master().address();
      for (Running process : cluster.state().processes()) {
        logs.put(process.id(), process.member().logFile(cluster.cluster().dir()));
        if (process.member().role() == ProcessRole.NODE) {
          dataProcess = process.id();
        }
      }
    } else {
      TestServer server =
          TestServer.startIn(launcher, TestDirectory.of("capacity-server"), "--save", "");
      shutdown = server::close;
      address = server.address();
      master = address;
      dataProcess = server.process();
      logs.put(dataProcess, server.directory().resolve("server.log"));
    }
  }

  /** Uses the release's own {@code up}, because it may not know today's directives. */
  private TestDeployment startCluster(int port) {
    Path directory = TestDirectory.of("capacity-proxy");
    bash(
        "VEDETTE_BUILD=never VEDETTE_JVM_OPTS=\"${VEDETTE_JVM_OPTS:-} %s\" %s up --dir %s --port %s"
            + " --nodes 1 --shards 2 --replicas 0 --sentinels 1"
            + " --set appendonly=no --set down-after-milliseconds=%5$s --set proxy-park-timeout-ms=%5$s",
        launcher.jvmOptions(),
        quote(launcher.script()),
        quote(directory),
        port,
        Servers.TIMEOUT_MS);
    return TestDeployment.of(directory);
  }

  /** Returns the highest peak of a process, or throws if a process has run out of memory. */
  private long checkMemory() throws IOException {
    long maxBytes = 0;
    for (Map.Entry<ProcessId, Path> entry : logs.entrySet()) {
      Path log = entry.getValue();
      if (!entry.getKey().isAlive() || Files.readString(log).contains("OutOfMemoryError")) {
        throw new IOException("a process has exited or exhausted its heap; see " + log);
      }
      maxBytes = Math.max(maxBytes, peakBytes(entry.getKey()));
      if (maxBytes > LIMIT_BYTES - marginBytes) {
        throw new IOException("a process has used " + (maxBytes >> 20) + " MiB; see " + log);
      }
    }
    return maxBytes;
  }

  private static long peakBytes(ProcessId process) throws IOException {
    return Servers.peakResidentBytes(process) - Servers.mappedFileBytes(process);
  }

  @Override
  public void close() {
    if (!logs.isEmpty()) {
      logs.clear();
      shutdown.run();
    }
  }

  @Override
  public String toString() {
    return hasProxy ? "proxy" : "server";
  }
}
