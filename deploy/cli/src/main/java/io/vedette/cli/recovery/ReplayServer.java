package io.vedette.cli.recovery;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupWriter;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.Directories;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.runtime.config.ConfigTokenizer;
import io.vedette.runtime.process.ParentProcess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A temporary server on loopback that loads one shard's snapshot and stream as an append-only file.
 * A server expires no keys while it loads, so the result is exactly the master's data.
 */
final class ReplayServer implements AutoCloseable {
  private static final String AOF_DIRECTORY = "appendonlydir";
  private static final String BASE = "appendonly.aof.1.base.rdb";
  private static final String INCREMENT = "appendonly.aof.1.incr.aof";

  /** The largest value of {@code databases}, because the archive does not record the setting. */
  private static final int MAX_DATABASES = 1024;

  private static final int TIMEOUT_MS = 2_000;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);
  private static final long LOADED = Long.MAX_VALUE;

  private final Path directory;
  private final ReplayMemory memory;
  private final String password = UUID.randomUUID().toString();
  private final Address address = Address.local(FreePorts.search().block(1));
  private ProcessId process = ProcessId.NONE;
  private boolean isClosed;

  /** Uses a directory that does not exist yet, and deletes it on {@link #close}. */
  ReplayServer(Path directory, ReplayMemory memory) {
    this.directory = directory;
    this.memory = memory;
  }

  OutputStream openSnapshot() throws IOException {
    return Files.newOutputStream(aofFile(BASE));
  }

  OutputStream openStream() throws IOException {
    return Files.newOutputStream(aofFile(INCREMENT));
  }

  private Path aofFile(String name) throws IOException {
    return Files.createDirectories(directory.resolve(AOF_DIRECTORY)).resolve(name);
  }

  /** Replays the snapshot and the stream, and writes the keys as a backup with one file. */
  StoredBackup replay(ArchivedShard shard, BackupStorage result, boolean checksMemory)
      throws IOException, BackupException {
    Files.writeString(
        aofFile("appendonly.aof.manifest"),
        "file " + BASE + " seq 1 type b\nfile " + INCREMENT + " seq 1 type i\n");
    Path log = directory.resolve("server.log");
    start(log);
    AtomicBoolean isExhausted = new AtomicBoolean();
    BooleanSupplier canContinue =
        () -> {
          isExhausted.compareAndSet(
              false, checksMemory && ReplayMemory.ofThisMachine().isExhausted());
          return process.isAlive() && !isExhausted.get();
        };
    Optional<String> problem = awaitLoad(this::loadedBytes, canContinue, STALL_TIMEOUT);
    if (problem.isPresent()) {
      throw new BackupException(
          "the temporary server "
              + (isExhausted.get() ? "used up the available memory" : problem.get())
              + " while it replayed "
              + shard.name()
              + "; if it lacks memory, use a larger machine, and check -Xmx in VEDETTE_JVM_OPTS. Its log ends with:\n"
              + Launcher.tailOf(log));
    }
    BackupWriter.Source source = new BackupWriter.Source(shard.name(), shard.slots(), address);
    BackupWriter writer = BackupWriter.inBackground(result);
    return new StoredBackup(
        result,
        writer.writeEach(List.of(source), ClientAccess.password(password), shard.placement()));
  }

  /** Waits while the load makes progress. Returns what has gone wrong; empty after a success. */
  static Optional<String> awaitLoad(
      LongSupplier loadedBytes, BooleanSupplier isAlive, Duration stallTimeout) {
    AtomicLong latest = new AtomicLong(-1);
    while (latest.get() != LOADED) {
      long before = latest.get();
      if (!Await.until(
          stallTimeout,
          () ->
              !isAlive.getAsBoolean()
                  || latest.accumulateAndGet(
                          loadedBytes.getAsLong(), (last, now) -> now < 0 ? last : now)
                      != before)) {
        return Optional.of("made no progress for " + stallTimeout.toSeconds() + " s");
      }
      if (!isAlive.getAsBoolean()) {
        return Optional.of("exited");
      }
    }
    return Optional.empty();
  }

  private synchronized void start(Path log) throws IOException {
    if (isClosed) {
      throw new InterruptedIOException("the restore was canceled");
    }
    Path config = directory.resolve("server.conf");
    PrivateFile.write(
        config,
        List.of(
            "bind " + address.host(),
            "port " + address.port(),
            "requirepass " + password,
            "dir " + ConfigTokenizer.quoteIfNeeded(directory.toAbsolutePath().toString()),
            "databases " + MAX_DATABASES,
            "save \"\"",
            "appendonly yes",
            "appendfsync no",
            "aof-load-truncated no",
            "auto-aof-rewrite-percentage 0"));
    Launcher launcher =
        Launcher.ofCheckout().withJvmOptions(ParentProcess.jvmOption() + " " + memory.jvmOptions());
    process = launcher.start(log, List.of("server", config.toString()));
  }

  /** Returns {@link #LOADED} at the end, and -1 if the server does not answer. */
  private long loadedBytes() {
    try (RespClient client = RespClient.connect(address, TIMEOUT_MS, password)) {
      if (client.call("DBSIZE") instanceof Reply.Number) {
        return LOADED;
      }
      Map<String, String> info = client.call("INFO", "persistence").infoFields();
      return Long.parseLong(info.getOrDefault("loading_loaded_bytes", "-1"));
    } catch (IOException _) {
      return -1;
    }
  }

  /** Stops the server and deletes its files. Any thread may call it, repeatedly. */
  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    if (process.isAlive()) {
      process.signal("KILL");
      Await.until(STOP_TIMEOUT, () -> !process.isAlive());
    }
    Directories.delete(directory);
  }
}
