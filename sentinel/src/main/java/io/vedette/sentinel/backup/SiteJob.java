package io.vedette.sentinel.backup;

import io.vedette.backup.archive.ArchivePace;
import io.vedette.backup.archive.Archiver;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.site.SiteCluster;
import io.vedette.backup.site.SiteController;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.DeadlineStorage;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link SiteController} on its own thread, and connects it to this sentinel. Thread-safe.
 */
final class SiteJob implements SiteCluster {
  private static final Logger LOG = LoggerFactory.getLogger("Site");
  private static final int CONNECT_TIMEOUT_MS = 2_000;

  /** Leaves time for the retry of an S3 request that has stalled for 2 s. */
  private static final int URGENT_TIMEOUT_MS = 3_000;

  private static final int MAX_PARALLEL_CALLS = 64;

  private final BackupSource source;
  private final BackupConfig settings;
  private final String destination;
  private final Supplier<Optional<Archiver>> archiver;
  private final Consumer<SiteChange> changes;
  private final SiteController controller;
  private final Semaphore wakeUps = new Semaphore(0);
  private final Map<Endpoint, RespClient> idleConnections = new ConcurrentHashMap<>();
  private final Thread thread = Thread.ofVirtual().name("site").unstarted(this::run);
  private volatile boolean isStopped;

  /**
   * Creates a job that does nothing until {@link #start}.
   *
   * @param changes passes a change to the sentinel's core
   */
  SiteJob(
      BackupSource source,
      BackupConfig settings,
      String destination,
      Supplier<Optional<Archiver>> archiver,
      Consumer<SiteChange> changes) {
    this.source = source;
    this.settings = settings;
    this.destination = destination;
    this.archiver = archiver;
    this.changes = changes;
    BackupStorage storage =
        new DeadlineStorage(
            settings.storageAt(destination), URGENT_TIMEOUT_MS, () -> controller().isUrgent());
    this.controller = new SiteController(this, storage, LOG::info);
  }

  SiteController controller() {
    return controller;
  }

  void start() {
    thread.start();
  }

  /** Starts the next round now. */
  void wakeUp() {
    wakeUps.release();
  }

  void stop() {
    isStopped = true;
    thread.interrupt();
  }

  private void run() {
    try {
      while (!isStopped) {
        wakeUps.tryAcquire(controller.runRound(), TimeUnit.MILLISECONDS);
        wakeUps.drainPermits();
        List<Endpoint> copies = topology().copies().stream().map(CopyLocation::endpoint).toList();
        closeIdleConnections(copy -> !copies.contains(copy));
      }
    } catch (InterruptedException _) {
      // Stopped.
    } finally {
      closeIdleConnections(_ -> true);
    }
  }

  private void closeIdleConnections(Predicate<Endpoint> selected) {
    idleConnections.keySet().stream()
        .filter(selected)
        .map(idleConnections::remove)
        .forEach(SiteJob::close);
  }

  private static void close(RespClient connection) {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (IOException _) {
      // The connection is unusable either way.
    }
  }

  @Override
  public Reply call(Endpoint copy, int timeoutMs, String... command) throws IOException {
    RespClient connection = idleConnections.remove(copy);
    if (connection == null) {
      Address address = new Address(copy.host(), copy.port());
      connection = RespClient.connect(address, CONNECT_TIMEOUT_MS, source.access()).withBytes();
    }
    try {
      connection.setReadTimeoutMs(timeoutMs);
      Reply reply = connection.call(command);
      close(idleConnections.put(copy, connection));
      return reply;
    } catch (IOException e) {
      close(connection);
      throw e;
    }
  }

  @Override
  public int maxParallelCalls() {
    return MAX_PARALLEL_CALLS;
  }

  @Override
  public Topology topology() {
    return source.topology();
  }

  @Override
  public Set<String> sentinelIds() {
    return source.sentinelIds();
  }

  @Override
  public void request(SiteChange change) {
    changes.accept(change);
  }

  @Override
  public void configure(ArchivedConfiguration configuration) {
    source.adopt(configuration);
  }

  @Override
  public void keepDestination() {
    settings.markShared(destination);
  }

  @Override
  public void recordStandby(boolean hasStandby) {
    settings.recordStandby(destination, hasStandby);
  }

  @Override
  public boolean isStandbyRecorded() {
    return settings.isStandbyRecorded();
  }

  @Override
  public void setArchiveDemand(ArchivePace.Demand demand) {
    archiver.get().ifPresent(running -> running.pace().set(demand));
  }

  @Override
  public long archivedUntilMs() {
    return archiver.get().map(Archiver::ownCutMs).orElse(0L);
  }

  @Override
  public long nowMs() {
    return System.currentTimeMillis();
  }

  @Override
  public void sleep(long durationMs) throws InterruptedIOException {
    try {
      Thread.sleep(durationMs);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the job was stopped");
    }
  }
}
