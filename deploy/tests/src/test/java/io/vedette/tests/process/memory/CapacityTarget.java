package io.vedette.tests.process.memory;

import static io.vedette.tests.process.ContainerHost.quote;
import static io.vedette.tests.process.Installation.bash;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.Reply;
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
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Runs large operations on a server, or on a proxy with one node, and checks that each process
 * stays within its memory limit. No cgroup enforces the limit.
 */
final class CapacityTarget implements AutoCloseable {
  /** The columns of the capacity table, in order. */
  enum Kind {
    SERVER,
    PROXY,
    /** A server whose replica, and whose restart from the AOF, must reach the same data. */
    DURABLE
  }

  private static final long LIMIT_BYTES = 512L << 20;
  private static final long MAX_IDLE_BYTES = 240L << 20;

  /** Processes that keep their memory for longer are replaced. */
  private static final Duration MAX_SHRINK_WAIT = Duration.ofSeconds(15);

  private static final int MB = 1_000_000;

  private final Launcher launcher;
  private final Kind kind;
  private final long marginBytes;
  private final Map<ProcessId, Path> logs = new LinkedHashMap<>();
  private Address address;
  private Address master;
  private ProcessId dataProcess;
  private TestServer server;
  private TestServer replica;
  private Runnable shutdown;

  CapacityTarget(Launcher launcher, Kind kind, long marginBytes) {
    this.launcher = launcher.withJvmOptions("-XX:MaxRAM=" + LIMIT_BYTES);
    this.kind = kind;
    this.marginBytes = marginBytes;
  }

  Kind kind() {
    return kind;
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
    try {
      long peakBytes =
          checkMemory(logs.keySet().stream().filter(id -> !isReplica(id)).toList(), marginBytes);
      if (kind == Kind.DURABLE) {
        peakBytes = Math.max(peakBytes, requireCopies(label));
      }
      System.out.println(problem.orElse(label + "works") + "; peak MiB: " + (peakBytes >> 20));
      try (RespClient client = Servers.connect(address)) {
        client.require("FLUSHALL");
        Servers.call(master, "MEMORY", "PURGE");
        if (kind == Kind.DURABLE) {
          Servers.rewrite(client);
          Servers.follow(replica.address(), address);
        }
      }
    } catch (IOException e) {
      problem = Optional.of(label + e.getMessage());
      System.out.println(problem.get());
      close();
    }
    return problem;
  }

  private boolean isReplica(ProcessId process) {
    return kind == Kind.DURABLE && process.equals(replica.process());
  }

  /** A write that the server has survived must reach its copies, whatever its size. */
  private long requireCopies(String label) {
    try {
      return checkReplicaAndRestart();
    } catch (IOException | RuntimeException | AssertionError e) {
      close();
      throw new AssertionError(label + e.getMessage(), e);
    }
  }

  /** Compares the replica's data and the reloaded data with the server's, and returns the peak. */
  private long checkReplicaAndRestart() throws IOException {
    try (RespClient client = server.connect()) {
      // The waits cover this connection's writes, and thus all earlier ones.
      client.require("SET", "last", "write");
      Await.until(Servers.WAIT_TIMEOUT, () -> !replica.process().isAlive() || isReplicated(client));
      client.require("WAITAOF", "1", "0", "0");
    }
    long peakBytes = checkMemory(List.of(replica.process()), 0);
    String digest = Servers.digest(address);
    requireDigest(replica, digest, "the replica");
    if (!Servers.info(address, "stats").get("sync_full").equals("1")) {
      throw new IOException("the replica has needed another full resync");
    }
    Servers.call(replica.address(), "REPLICAOF", "NO", "ONE");
    Servers.call(replica.address(), "FLUSHALL");
    Servers.call(replica.address(), "MEMORY", "PURGE");

    Path log = logs.remove(dataProcess);
    server = server.again();
    dataProcess = server.process();
    logs.put(dataProcess, log);
    peakBytes = Math.max(peakBytes, checkMemory(List.of(dataProcess), 0));
    requireDigest(server, digest, "the restarted server");
    return peakBytes;
  }

  private static boolean isReplicated(RespClient client) {
    try {
      return client.require("WAIT", "1", "1000").equals(new Reply.Number(1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void requireDigest(TestServer copy, String digest, String name)
      throws IOException {
    if (!Servers.digest(copy.address()).equals(digest)) {
      throw new IOException(name + " has other data");
    }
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
      return Servers.residentBytes(dataProcess) < MAX_IDLE_BYTES
          && (kind != Kind.DURABLE || Servers.residentBytes(replica.process()) < MAX_IDLE_BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void start() throws IOException {
    if (kind == Kind.PROXY) {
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
      // A rewrite would replace the commands in the AOF by a snapshot.
      String appendOnly = kind == Kind.DURABLE ? "yes" : "no";
      server =
          startServer(
              "capacity-" + this, "--appendonly", appendOnly, "--auto-aof-rewrite-percentage", "0");
      shutdown = () -> server.close();
      address = server.address();
      master = address;
      dataProcess = server.process();
      if (kind == Kind.DURABLE) {
        replica = startServer("capacity-replica");
        shutdown = () -> List.of(server, replica).forEach(TestServer::close);
        Servers.follow(replica.address(), address);
      }
    }
  }

  private TestServer startServer(String name, String... directives) {
    List<String> all = new ArrayList<>(List.of("--save", "", "--enable-debug-command", "yes"));
    all.addAll(List.of(directives));
    TestServer started =
        TestServer.startIn(launcher, TestDirectory.of(name), all.toArray(String[]::new));
    logs.put(started.process(), started.directory().resolve("server.log"));
    return started;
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
  private long checkMemory(List<ProcessId> processes, long spareBytes) throws IOException {
    long maxBytes = 0;
    for (ProcessId process : processes) {
      Path log = logs.get(process);
      if (!process.isAlive() || Files.readString(log).contains("OutOfMemoryError")) {
        throw new IOException("a process has exited or exhausted its heap; see " + log);
      }
      maxBytes = Math.max(maxBytes, peakBytes(process));
      if (maxBytes > LIMIT_BYTES - spareBytes) {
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
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
