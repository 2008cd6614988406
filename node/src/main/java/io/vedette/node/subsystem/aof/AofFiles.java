package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Executes {@link AofTask}s with blocking I/O in the directory of an append-only file. The manifest
 * on disk always lists a complete chain of files. Several threads use it, but only as {@link
 * AofTask} allows.
 */
final class AofFiles {
  private static final String TEMPORARY = "temp-";

  private final Path directory;
  private final String fileName;
  private final SpaceReserve reserve;
  private final List<Path> unlisted = new ArrayList<>();
  private final AtomicLong fsyncs = new AtomicLong();
  private final AtomicLong writtenParts = new AtomicLong();
  private AofManifest activeManifest = AofManifest.empty();
  private IncrAofFile open;
  private boolean seen;

  AofFiles(Path directory, String fileName) {
    this(directory, fileName, () -> directory.toFile().getUsableSpace(), SpaceShortages.OF_PROCESS);
  }

  AofFiles(Path directory, String fileName, LongSupplier freeBytes, SpaceShortages shortages) {
    this.reserve = new SpaceReserve(directory.resolve(TEMPORARY + "reserve"), freeBytes, shortages);
    this.directory = directory;
    this.fileName = fileName;
  }

  /** Executes a task. Never throws, even on disk or out-of-memory errors. */
  AofTaskResult run(long chain, AofTask task) {
    String failure = null;
    boolean syncFailed = false;
    try {
      switch (task) {
        case AofTask.Write write -> write(write);
        case AofTask.Sync _ -> open.sync();
        case AofTask.Increment increment -> begin(increment);
        case AofTask.Reopen reopen -> reopen(reopen);
        case AofTask.Install install -> install(install);
        case AofTask.Close _ -> close();
        case AofTask.Prepare _ -> prepare();
        case AofTask.Reserve _ -> reserve.retry();
      }
    } catch (SyncFailedException e) {
      failure = e.getMessage();
      syncFailed = true;
    } catch (IOException e) {
      failure = reason(e);
    } catch (RuntimeException | Error e) {
      // Always return a result, or writing would stall forever. A new file may succeed.
      failure = e.toString();
      syncFailed = true;
    }
    AofManifest found = task instanceof AofTask.Prepare ? activeManifest : null;
    long fileBytes = open == null ? 0 : open.bytes();
    long syncNs = open == null || !task.syncs() ? 0 : open.takeSyncNs();
    return new AofTaskResult(
        chain, task, failure, syncFailed, syncNs, fileBytes, found, reserve.shortage());
  }

  /** See {@link AofDisk#completedFsyncs}. Thread-safe. */
  long completedFsyncs() {
    return fsyncs.get();
  }

  /** See {@link AofDisk#writtenParts}. Thread-safe. */
  long writtenParts() {
    return writtenParts.get();
  }

  /**
   * Whether the next small block needs only one system call, and has reserved space if the disk is
   * full.
   */
  boolean isPlainAppend() {
    return open != null && !open.needsTruncation() && reserve.isComplete();
  }

  static String reason(IOException e) {
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  /** Preallocates space for the next block. Call it after sending the result of an fsync. */
  void prepareNext(AofTask done) {
    if (open != null && done instanceof AofTask.Write && reserve.shortage() == null) {
      open.reserve();
    }
  }

  /** Returns and clears the list of obsolete files to delete. */
  List<Path> takeUnlisted() {
    List<Path> taken = List.copyOf(unlisted);
    unlisted.clear();
    return taken;
  }

  private void write(AofTask.Write write) throws IOException {
    long bytesBefore = open.bytes();
    try {
      open.append(write);
    } catch (IOException e) {
      // Java does not expose the error number, so any error may mean a full disk.
      if (!reserve.release(e)) {
        throw e;
      }
      open.append(write);
    }
    reserve.onWritten(open.bytes() - bytesBefore);
    if (write.fsync() == AofTask.Fsync.INLINE) {
      open.sync();
    }
  }

  private void begin(AofTask.Increment task) throws IOException {
    if (task.listed() && open != null) {
      open.complete();
    }
    Path path = directory.resolve(task.manifest().lastIncrement().orElseThrow().name());
    IncrAofFile next = IncrAofFile.create(path, task.head(), fsyncs::incrementAndGet);
    try {
      syncDirectory();
      if (task.listed()) {
        commitManifest(task.manifest());
      }
    } catch (IOException e) {
      next.close();
      if (!activeManifest.equals(task.manifest())) {
        Files.deleteIfExists(path);
      }
      throw e;
    }
    closeOpen();
    use(next);
    reserve.open();
  }

  private void reopen(AofTask.Reopen task) throws IOException {
    activeManifest = task.manifest();
    sweep();
    Path path = directory.resolve(task.manifest().lastIncrement().orElseThrow().name());
    use(IncrAofFile.reopen(path, task.validBytes(), task.offset(), fsyncs::incrementAndGet));
    open.sync();
    reserve.open();
  }

  private void install(AofTask.Install task) throws IOException {
    open.sync();
    commitManifest(task.manifest());
    activeManifest = task.manifest().withoutHistory();
    sweep();
  }

  private void close() throws IOException {
    try {
      if (open != null) {
        open.complete();
      }
    } finally {
      closeOpen();
      reserve.close();
    }
  }

  private void prepare() throws IOException {
    closeOpen();
    reserve.close();
    Files.createDirectories(directory);
    activeManifest = read(directory.resolve(AofManifest.fileName(fileName)));
    sweep();
  }

  /** Reads a manifest. An unreadable one must not make its files look obsolete. */
  private static AofManifest read(Path manifest) throws IOException {
    try {
      return Files.notExists(manifest)
          ? AofManifest.empty()
          : AofManifest.parse(Files.readAllBytes(manifest));
    } catch (AofException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void use(IncrAofFile file) {
    file.setPartListener(writtenParts::incrementAndGet);
    open = file;
  }

  private void closeOpen() {
    if (open != null) {
      open.close();
      open = null;
    }
  }

  private void commitManifest(AofManifest manifest) throws IOException {
    String name = AofManifest.fileName(fileName);
    Path temporary = directory.resolve(TEMPORARY + name);
    DurableFile.write(temporary, ByteBuffer.wrap(manifest.toBytes()));
    fsyncs.incrementAndGet();
    DurableFile.rename(temporary, directory.resolve(name));
    // Until the directory is fsynced, a crash may leave either manifest in place, so the files of
    // both must be kept.
    activeManifest = manifest;
    syncDirectory();
  }

  private void syncDirectory() throws IOException {
    DurableFile.syncDirectory(directory);
    fsyncs.incrementAndGet();
  }

  /** Finds the AOF files that the active manifest does not list. */
  private void sweep() throws IOException {
    Set<String> listed = new HashSet<>();
    activeManifest.toLoad().stream().map(AofFile::name).forEach(listed::add);
    try (Stream<Path> files = Files.list(directory)) {
      files
          .filter(path -> isManagedFile(path.getFileName().toString(), !seen))
          .filter(path -> !listed.contains(path.getFileName().toString()))
          .forEach(unlisted::add);
    }
    seen = true;
  }

  private boolean isManagedFile(String name, boolean includesTemporary) {
    if (name.startsWith(TEMPORARY)) {
      return includesTemporary;
    }
    return name.startsWith(fileName + ".")
        && name.substring(fileName.length()).matches("\\.\\d+\\.(base|incr)\\.(rdb|aof)");
  }
}
