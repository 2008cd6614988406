package io.vedette.control;

import io.vedette.control.state.FailedSaves;
import io.vedette.runtime.file.DiskStep;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.file.LockFile;
import io.vedette.runtime.file.OwnedDirectory;
import io.vedette.runtime.file.OwnedFile;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.PeriodicTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory of a node or sentinel. An identity file records its owner, and a lock keeps
 * out a second process. A thread restores the directory and its state files from memory if they are
 * deleted, renamed or replaced. Thread-safe.
 */
public final class DataDirectory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final String IDENTITY_FILE = "vedette-identity";
  private static final String LOCK_FILE = "vedette-lock";
  private static final long CHECK_INTERVAL_MS = 2_000;

  /** Only a disk that hangs takes this long, and it must not keep the process from exiting. */
  private static final long LAST_CHECK_TIMEOUT_MS = 10_000;

  private final OwnedDirectory directory;
  private final LockFile lock;
  private final Map<Path, OwnedFile> files = new ConcurrentHashMap<>();
  private final Map<Path, DiskStep> logs = new ConcurrentHashMap<>();
  private final Set<Path> failing = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService checker = MemberContext.current().newWorker("file-check");

  private DataDirectory(Path path, String owner) {
    this.directory = new OwnedDirectory(path);
    this.lock = new LockFile(path.resolve(LOCK_FILE), "the data directory " + path, owner);
  }

  /**
   * Creates the directory if necessary and locks it for the given owner.
   *
   * @param owner one line, such as {@code node node-1 of database vedette}
   * @throws IOException if the directory belongs to another owner, is locked by a running process,
   *     or is not writable; the message says which
   */
  public static DataDirectory claim(Path path, String owner) throws IOException {
    DataDirectory claimed = new DataDirectory(Files.createDirectories(path), owner);
    MemberContext.current().onHalt(MemberContext.Stage.LOCKS, claimed.lock);
    try {
      claimed.lock.acquire();
      claimed.identify(owner);
    } catch (IOException e) {
      claimed.lock.close();
      throw e;
    }
    claimed.checker.scheduleWithFixedDelay(
        new PeriodicTask("file check", claimed::check),
        CHECK_INTERVAL_MS,
        CHECK_INTERVAL_MS,
        TimeUnit.MILLISECONDS);
    return claimed;
  }

  private void identify(String owner) throws IOException {
    OwnedFile file = file(IDENTITY_FILE).withoutSecrets();
    if (!Files.exists(file.path())) {
      file.write((owner + "\n").getBytes(StandardCharsets.UTF_8));
    }
    String found = new String(file.load().orElseThrow(), StandardCharsets.UTF_8).strip();
    if (!found.equals(owner)) {
      throw new IOException(
          "the data directory " + path() + " belongs to " + found + ", not to " + owner);
    }
  }

  public Path path() {
    return directory.path();
  }

  /** Returns a state file, which is restored once it has been loaded or written. */
  public OwnedFile file(String name) {
    return files.computeIfAbsent(path().resolve(name), it -> new OwnedFile(it, this::prepare));
  }

  /** Deletes a state file for good. Blocks. */
  public void delete(String name) throws IOException {
    file(name).delete();
    files.remove(path().resolve(name));
  }

  /** Adds an append-only file, which the step restores if necessary. */
  public void watch(Path log, DiskStep restore) {
    logs.put(log, restore);
  }

  private void prepare() throws IOException {
    directory.create();
    lock.acquire();
  }

  /**
   * Restores the directory and its state files. Blocks.
   *
   * @throws IOException if this process cannot or must not write to the directory
   */
  public void restore() throws IOException {
    prepare();
    files.forEach((path, file) -> tryRestore(path, file::restore));
  }

  private void check() {
    if (tryRestore(path(), this::restore)) {
      logs.forEach(this::tryRestore);
    }
  }

  private boolean tryRestore(Path path, DiskStep restore) {
    try {
      restore.run();
      if (failing.remove(path)) {
        FailedSaves.ofMember().remove(path);
        LOG.info("Writes to {} resumed", path);
      }
      return true;
    } catch (IOException e) {
      FailedSaves.ofMember().add(path, e);
      if (failing.add(path)) {
        LOG.error("Cannot restore {}: {}; retrying", path, FileErrors.reason(e));
      }
      return false;
    }
  }

  /** Checks the files a last time, before the process exits. Blocks. */
  public void stopChecks() {
    if (!checker.isShutdown()) {
      checker.execute(this::check);
      checker.shutdown();
    }
    try {
      if (!checker.awaitTermination(LAST_CHECK_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        LOG.warn("Stopping before the files in {} are checked: the disk does not respond", path());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Checks the files a last time, and releases the lock. */
  @Override
  public void close() {
    stopChecks();
    if (checker.isTerminated()) {
      lock.close();
    }
  }
}
