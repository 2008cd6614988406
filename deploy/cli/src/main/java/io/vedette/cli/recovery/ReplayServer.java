package io.vedette.cli.recovery;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupWriter;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.StoredArchive;
import io.vedette.backup.archive.catalog.ShardReplay;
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
import java.util.UUID;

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
  private static final Duration LOAD_TIMEOUT = Duration.ofDays(7);

  private final Path directory;
  private final String password = UUID.randomUUID().toString();
  private final Address address = Address.local(FreePorts.search().block(1));
  private ProcessId process = ProcessId.NONE;
  private boolean isClosed;

  /** Uses a directory that does not exist yet, and deletes it on {@link #close}. */
  ReplayServer(Path directory) {
    this.directory = directory;
  }

  /** Replays a shard, and writes its keys as a backup with one file. */
  StoredBackup replay(StoredArchive archive, ShardReplay shard, BackupStorage result)
      throws IOException, BackupException {
    writeAof(archive, shard);
    Path log = directory.resolve("server.log");
    start(log);
    if (!Await.until(LOAD_TIMEOUT, () -> !process.isAlive() || isLoaded()) || !process.isAlive()) {
      throw new BackupException(
          "the temporary server could not replay "
              + shard.shard().name()
              + ": "
              + Launcher.tailOf(log));
    }
    BackupWriter.Source source =
        new BackupWriter.Source(shard.shard().name(), shard.shard().slots(), address);
    BackupWriter writer = BackupWriter.inBackground(result);
    return new StoredBackup(
        result, writer.writeEach(List.of(source), ClientAccess.password(password)));
  }

  private void writeAof(StoredArchive archive, ShardReplay shard)
      throws IOException, BackupException {
    Path aof = Files.createDirectories(directory.resolve(AOF_DIRECTORY));
    try (OutputStream base = Files.newOutputStream(aof.resolve(BASE));
        OutputStream increment = Files.newOutputStream(aof.resolve(INCREMENT))) {
      archive.copyBase(shard.base(), base);
      archive.copyStream(shard.stream(), increment);
    }
    Files.writeString(
        aof.resolve("appendonly.aof.manifest"),
        "file " + BASE + " seq 1 type b\nfile " + INCREMENT + " seq 1 type i\n");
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
    Launcher launcher = Launcher.ofCheckout().withJvmOptions(ParentProcess.jvmOption());
    process = launcher.start(log, List.of("server", config.toString()));
  }

  private boolean isLoaded() {
    try (RespClient client = RespClient.connect(address, TIMEOUT_MS, password)) {
      return client.call("DBSIZE") instanceof Reply.Number;
    } catch (IOException _) {
      return false;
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
    if (Files.exists(directory)) {
      Directories.delete(directory);
    }
  }
}
