package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileErrors;
import io.vedette.runtime.file.LockFile;
import io.vedette.runtime.file.OwnedDirectory;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Executes {@link AofTask}s with blocking I/O in the directory of an append-only file. The manifest
 * on disk always lists a complete chain of files. Several threads use it, but only as {@link
 * AofTask} allows.
 */
final class AofFiles {
  private final AtomicInteger actors = new AtomicInteger();
  private final Path directory;
  private final String fileName;
  private final SpaceReserve reserve;
  private final OwnedDirectory location;
  private final AofInventory inventory;

  /** Empty if the files need no protection, so that they are neither locked nor checked. */
  private final Optional<AofLock> lock;

  private final List<FileStamp> unlisted = new ArrayList<>();
  private final AtomicLong fsyncs = new AtomicLong();
  private final AtomicLong writtenParts = new AtomicLong();
  private AofManifest activeManifest = AofManifest.empty();
  private IncrAofFile open;

  /** The files besides the open one that a restart needs; none while a new chain is created. */
  private List<AofFile> closedFiles = List.of();

  AofFiles(Path directory, String fileName, Optional<AofLock> lock) {
    this(
        directory,
        fileName,
        lock,
        () -> directory.toFile().getUsableSpace(),
        SpaceShortages.ofMember());
  }

  AofFiles(
      Path directory,
      String fileName,
      Optional<AofLock> lock,
      LongSupplier freeBytes,
      SpaceShortages shortages) {
    this.location = new OwnedDirectory(directory);
    this.inventory = new AofInventory(directory, fileName);
    this.lock = lock;
    this.directory = directory;
    this.reserve = new SpaceReserve(temporary("reserve"), freeBytes, shortages);
    this.fileName = fileName;
    MemberContext.current().onHalt(MemberContext.Stage.LOCKS, this::closeDescriptors);
  }

  /** See {@link AofDisk#adoptFiles}. */
  void adopt(boolean hasReadFiles) {
    try {
      inventory.adopt(hasReadFiles);
    } catch (IOException _) {
      // The directory is missing or unreadable. Any file that appears in it is foreign.
    }
  }

  /** See {@link AofDisk#onBaseCreated}. Thread-safe. */
  void onBaseCreated(String name) throws IOException {
    inventory.add(List.of(name));
  }

  /** Executes a task. Never throws, even on disk or out-of-memory errors. */
  AofTaskResult run(long chain, AofTask task) {
    String failure = null;
    boolean syncFailed = false;
    boolean filesChanged = false;
    AofManifest used = null;
    try {
      switch (task) {
        case AofTask.Write write -> write(write);
        case AofTask.Sync _ -> {
          open.sync();
          check();
        }
        case AofTask.Check _ -> check();
        case AofTask.Increment increment -> begin(increment);
        case AofTask.Reopen reopen -> used = reopen(reopen);
        case AofTask.Install install -> install(install);
        case AofTask.Close _ -> close();
        case AofTask.Prepare _ -> used = prepare();
        case AofTask.Reserve _ -> reserve.retry();
        case AofTask.RecordPromise _ -> recordPromise();
        case AofTask.RemovePromise _ -> removePromise();
      }
    } catch (FilesChangedException | LockFile.InUseException e) {
      failure = e.getMessage();
      filesChanged = !(task instanceof AofTask.Prepare);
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

    long fileBytes = open == null ? 0 : open.bytes();
    long syncNs = open == null || !task.syncs() ? 0 : open.takeSyncNs();
    return new AofTaskResult(
        chain,
        task,
        failure,
        syncFailed,
        filesChanged,
        syncNs,
        fileBytes,
        used,
        reserve.shortage());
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
    if (e instanceof AccessDeniedException || e instanceof NoSuchFileException) {
      return ((FileSystemException) e).getFile() + ": " + FileErrors.reason(e);
    }
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  /** Preallocates space for the next block. Call it after sending the result of an fsync. */
  void prepareNext(AofTask done) {
    if (open != null && done instanceof AofTask.Write && reserve.shortage() == null) {
      open.reserve();
    }
  }

  /** Returns and clears the list of obsolete files to delete. */
  List<FileStamp> takeUnlisted() {
    List<FileStamp> taken = List.copyOf(unlisted);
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
      // Replies wait for each of these fsyncs, so the periodic check covers the other files.
      if (lock.isPresent() && !isOpenFileLinked()) {
        throw new FilesChangedException(open.path());
      }
    }
  }

  private boolean isOpenFileLinked() {
    try {
      return open.isLinked();
    } catch (IOException e) {
      return !(e instanceof AccessDeniedException) && Files.isDirectory(directory);
    }
  }

  /** Fails unless a restart would find everything that has been written. */
  private void check() throws FilesChangedException, LockFile.InUseException {
    if (lock.isEmpty()) {
      return;
    }
    // A rewrite that failed after its manifest was renamed has listed the open file as closed.
    inventory.requireUnchanged(closedFiles.stream().filter(file -> !isOpen(file)).toList());
    if (open != null && !checkOpenFile()) {
      throw new FilesChangedException(open.path());
    }
    lock.get().acquire();
  }

  private boolean isOpen(AofFile file) {
    return open != null && open.path().equals(directory.resolve(file.name()));
  }

  private boolean checkOpenFile() {
    return isOpenFileLinked() && !open.checkOverwritten();
  }

  private void recordOpenFile() throws IOException {
    if (open != null && checkOpenFile()) {
      inventory.add(List.of(open.path().getFileName().toString()));
    }
  }

  private void begin(AofTask.Increment task) throws IOException {
    check();
    if (task.listed() && open != null) {
      open.complete();
    }
    recordOpenFile();
    String name = task.manifest().lastIncrement().orElseThrow().name();
    IncrAofFile next =
        IncrAofFile.create(directory.resolve(name), task.head(), fsyncs::incrementAndGet);
    try {
      inventory.add(List.of(name));
      syncDirectory();
      if (task.listed()) {
        commitManifest(task.manifest());
      }
    } catch (IOException e) {
      next.close();
      throw e;
    }
    closeOpen();
    use(next);
    reserve.open();
  }

  private AofManifest reopen(AofTask.Reopen task) throws IOException {
    inventory.requireUnchanged(task.manifest().toLoad());
    activate(task.manifest());
    Path path = directory.resolve(task.manifest().lastIncrement().orElseThrow().name());
    use(IncrAofFile.reopen(path, task.validBytes(), task.offset(), fsyncs::incrementAndGet));
    open.sync();
    // The previous process may have crashed before its manifest was durable.
    syncDirectory();
    unlisted.addAll(inventory.obsoleteFiles(activeManifest));
    inventory.findForeignFiles(activeManifest).move();
    reserve.open();
    return inventory.usedSequences();
  }

  private void install(AofTask.Install task) throws IOException {
    open.sync();
    check();
    inventory.requireUnchanged(task.manifest().base().stream().toList());
    ForeignAofFiles foreign = inventory.findForeignFiles(task.manifest());
    foreign.copyManifest();
    commitManifest(task.manifest());
    unlisted.addAll(inventory.obsoleteFiles(activeManifest));
    foreign.move();
  }

  private void close() throws IOException {
    try {
      if (open != null) {
        open.complete();
        recordOpenFile();
        check();
      }
    } finally {
      closeDescriptors();
    }
  }

  private void recordPromise() throws IOException {
    open.sync();
    check();
    DurableFile.write(directory.resolve(AofFile.FSYNC_PROMISE));
    fsyncs.incrementAndGet();
    syncDirectory();
  }

  private void removePromise() throws IOException {
    if (Files.isDirectory(directory)) {
      Files.deleteIfExists(directory.resolve(AofFile.FSYNC_PROMISE));
      syncDirectory();
    }
  }

  /** Registers an actor that runs tasks. The last one to call {@link #release} closes the files. */
  void retain() {
    actors.incrementAndGet();
  }

  void release() {
    if (actors.decrementAndGet() == 0) {
      closeDescriptors();
    }
  }

  private void closeDescriptors() {
    closeOpen();
    reserve.close();
  }

  /** Changes no file that a restart would load. */
  private AofManifest prepare() throws IOException {
    try {
      recordOpenFile();
    } finally {
      closeDescriptors();
    }
    closedFiles = List.of();
    location.create();
    if (lock.isPresent()) {
      lock.get().acquire();
    }
    inventory.reload();
    List<FileStamp> obsolete = inventory.obsoleteFiles(activeManifest);
    if (!obsolete.isEmpty()) {
      // Until then, a power failure can bring back a manifest that needs them.
      syncDirectory();
      unlisted.addAll(obsolete);
    }
    return inventory.usedSequences();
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
    byte[] bytes = inventory.withHistory(manifest).toBytes();
    DurableFile.write(temporary(name), ByteBuffer.wrap(bytes));
    fsyncs.incrementAndGet();
    check();
    DurableFile.rename(temporary(name), directory.resolve(name));
    activate(manifest);
    inventory.onCommitted(bytes);
    syncDirectory();
  }

  private void activate(AofManifest manifest) {
    activeManifest = manifest;
    closedFiles = manifest.toLoad().subList(0, manifest.toLoad().size() - 1);
  }

  private Path temporary(String name) {
    return directory.resolve(AofFile.TEMPORARY + name);
  }

  private void syncDirectory() throws IOException {
    DurableFile.syncDirectory(directory);
    fsyncs.incrementAndGet();
  }
}
