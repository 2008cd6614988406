package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.LockFile;
import io.vedette.runtime.file.OwnedDirectory;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Executes {@link AofTask}s with blocking I/O in the directory of an append-only file. The manifest
 * on disk always lists a complete chain of files. Several threads use it, but only as {@link
 * AofTask} allows.
 */
final class AofFiles {
  private static final String TEMPORARY = "temp-";

  /** Matches the temporary files that name their AOF, which may be another server's. */
  private static final Pattern NAMED_TEMPORARY =
      Pattern.compile(TEMPORARY + "(.+)\\.(manifest|\\d+\\.base\\..*)");

  private final AtomicInteger actors = new AtomicInteger();
  private final Path directory;
  private final String fileName;
  private final SpaceReserve reserve;
  private final OwnedDirectory location;
  private final AofInventory inventory;

  /** Empty if the files need no protection, so that they are neither locked nor checked. */
  private final Optional<AofLock> lock;

  private final List<Path> unlisted = new ArrayList<>();
  private final AtomicLong fsyncs = new AtomicLong();
  private final AtomicLong writtenParts = new AtomicLong();
  private AofManifest activeManifest = AofManifest.empty();
  private IncrAofFile open;
  private boolean seen;

  /** Stays set if a preparation fails, because only an open file can be compared. */
  private boolean hasForeignFiles;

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
    this.reserve = new SpaceReserve(directory.resolve(TEMPORARY + "reserve"), freeBytes, shortages);
    this.directory = directory;
    this.fileName = fileName;
    MemberContext.current().onHalt(MemberContext.Stage.LOCKS, this::closeDescriptors);
  }

  /** Executes a task. Never throws, even on disk or out-of-memory errors. */
  AofTaskResult run(long chain, AofTask task) {
    String failure = null;
    boolean syncFailed = false;
    boolean filesChanged = false;
    try {
      switch (task) {
        case AofTask.Write write -> write(write);
        case AofTask.Sync _ -> {
          open.sync();
          check();
        }
        case AofTask.Check _ -> check();
        case AofTask.Increment increment -> begin(increment);
        case AofTask.Reopen reopen -> reopen(reopen);
        case AofTask.Install install -> install(install);
        case AofTask.Close _ -> close();
        case AofTask.Prepare prepare -> prepare(prepare);
        case AofTask.Reserve _ -> reserve.retry();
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
    AofManifest found = task instanceof AofTask.Prepare ? activeManifest : null;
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
        found,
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
    List<Path> changed = changedFiles();
    if (!changed.isEmpty()) {
      throw new FilesChangedException(Files.exists(directory) ? changed.getFirst() : directory);
    }
    lock.get().acquire();
  }

  private List<Path> changedFiles() {
    List<Path> changed = inventory.changedFiles();
    if (open != null) {
      // A rewrite that failed after its manifest was renamed has recorded this file as closed.
      changed.remove(open.path());
      if (!isOpenFileLinked() || open.isOverwritten()) {
        changed.add(open.path());
      }
    }
    return changed;
  }

  private void begin(AofTask.Increment task) throws IOException {
    check();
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
    inventory.adopt(closedFiles(activeManifest));
    sweep();
    Path path = directory.resolve(task.manifest().lastIncrement().orElseThrow().name());
    use(IncrAofFile.reopen(path, task.validBytes(), task.offset(), fsyncs::incrementAndGet));
    open.sync();
    reserve.open();
  }

  private void install(AofTask.Install task) throws IOException {
    open.sync();
    check();
    commitManifest(task.manifest());
    activeManifest = task.manifest().withoutHistory();
    sweep();
  }

  private void close() throws IOException {
    try {
      if (open != null) {
        open.complete();
        check();
        inventory.adopt(activeManifest.toLoad());
      }
    } finally {
      closeDescriptors();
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

  private void prepare(AofTask.Prepare task) throws IOException {
    Path manifest = directory.resolve(AofManifest.fileName(fileName));
    try {
      hasForeignFiles |= Files.isDirectory(directory) && findsForeignFiles(manifest, task);
    } finally {
      closeOpen();
      reserve.close();
    }
    location.create();
    if (lock.isPresent()) {
      lock.get().acquire();
    }
    if (hasForeignFiles) {
      List<Path> files = new ArrayList<>(managedFiles(false));
      // An AOF from before Redis 7 keeps its name as the base.
      files.add(directory.resolve(fileName));
      inventory.setAside(files);
      hasForeignFiles = false;
    }
    // The files of a deleted manifest stay until the new ones are complete.
    if (!Files.notExists(manifest)) {
      activeManifest = read(manifest);
    }
    inventory.adopt(activeManifest.toLoad());
    sweep();
  }

  private boolean findsForeignFiles(Path manifest, AofTask.Prepare task) throws IOException {
    if (!seen && !Files.exists(manifest)) {
      // Only the manifest was deleted. An interrupted first file rarely leaves a complete base.
      return managedFiles(false).stream()
          .anyMatch(file -> file.getFileName().toString().contains(".base."));
    }
    return (seen || !task.hasReadFiles()) && changedFiles().stream().anyMatch(Files::exists);
  }

  /** Returns the files of a manifest except for the last one, which is still being written. */
  private static List<AofFile> closedFiles(AofManifest manifest) {
    return manifest.toLoad().subList(0, manifest.toLoad().size() - 1);
  }

  /** Reads a manifest. An unreadable one must not make its files look obsolete. */
  private static AofManifest read(Path manifest) throws IOException {
    try {
      return AofManifest.parse(Files.readAllBytes(manifest));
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
    Map<Path, Long> sizes = inventory.require(closedFiles(manifest));
    byte[] bytes = manifest.toBytes();
    DurableFile.write(temporary, ByteBuffer.wrap(bytes));
    fsyncs.incrementAndGet();
    DurableFile.rename(temporary, directory.resolve(name));
    // Until the directory is fsynced, a crash may leave either manifest in place, so the files of
    // both must be kept.
    activeManifest = manifest;
    inventory.onCommitted(bytes, sizes);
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
    managedFiles(!seen).stream()
        .filter(path -> !listed.contains(path.getFileName().toString()))
        .forEach(unlisted::add);
    seen = true;
  }

  private List<Path> managedFiles(boolean includesTemporary) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(path -> isManagedFile(path.getFileName().toString(), includesTemporary))
          .toList();
    }
  }

  private boolean isManagedFile(String name, boolean includesTemporary) {
    if (name.startsWith(TEMPORARY)) {
      Matcher named = NAMED_TEMPORARY.matcher(name);
      return includesTemporary && (!named.matches() || named.group(1).equals(fileName));
    }
    return name.startsWith(fileName + ".")
        && name.substring(fileName.length()).matches("\\.\\d+\\.(base|incr)\\.(rdb|aof)");
  }
}
