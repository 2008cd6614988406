package io.vedette.tests.simulation.disk;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * An in-memory file system on which the real persistence and recovery code runs. A power loss cuts
 * off data that was not fsynced. Creating, renaming and deleting a file are durable at once, except
 * in the images of {@link CrashPoints}.
 */
public final class SimDisk extends FileSystemProvider {
  private final SimFileSystem fileSystem = new SimFileSystem(this);
  private final Map<Path, SimFile> files = new TreeMap<>();

  /** The files that are open without a name, by their former paths. */
  private final Map<Path, SimFile> unlinked = new TreeMap<>();

  private long capacityBytes = Long.MAX_VALUE;
  private boolean isFull;
  private boolean hasLostFiles;
  private long fsyncs;

  /** Null unless the calls are being recorded. */
  private CrashPoints crashPoints;

  /** Returns a directory below the root, which is created if necessary. */
  public Path directory(String name) {
    Path path = fileSystem.getPath("/" + name);
    createDirectory(path);
    return path;
  }

  public void losePower(RandomGenerator random) {
    files.values().forEach(file -> file.losePower(random));
  }

  /** Deletes the files and directories whose paths match, as an operator would. */
  public void deleteAll(String pattern) {
    hasLostFiles |= files.keySet().removeIf(path -> path.toString().matches(pattern));
  }

  /** Whether an operation can fail because of a fault that the simulation has injected. */
  public boolean mayFail() {
    return isFull() || hasLostFiles;
  }

  /** The number of fsyncs so far. */
  public long fsyncs() {
    return fsyncs;
  }

  void sync(Path path, SimFile file) {
    beforeChange("fsync", path);
    fsyncs++;
    file.sync();
    if (crashPoints != null && file.isDirectory()) {
      crashPoints.onDirectorySynced(path);
    }
  }

  /** Records that another program has changed files, which can make an operation fail. */
  void markChangedByOperator() {
    hasLostFiles = true;
  }

  void setCrashPoints(CrashPoints recorder) {
    crashPoints = recorder;
  }

  void beforeChange(String call, Path path) {
    if (crashPoints != null) {
      crashPoints.stop("before " + call + " " + path);
    }
  }

  Map<Path, SimFile> entries() {
    return files;
  }

  /** Returns the content of every file, by its path. */
  public Map<String, String> contents() {
    Map<String, String> contents = new TreeMap<>();
    files.forEach((path, file) -> {
      if (file.isRegularFile()) {
        contents.put(path.toString(), file.text());
      }
    });
    return contents;
  }

  /** Whether a write can fail for lack of space. */
  public boolean isFull() {
    return isFull || isLimited();
  }

  public boolean isLimited() {
    return capacityBytes != Long.MAX_VALUE;
  }

  /**
   * Leaves this much free space. Unlike with {@link #setFull}, space that is freed can be used
   * again.
   */
  public void limitFreeSpace(long bytes) {
    capacityBytes = usedBytes() + bytes;
  }

  public long freeBytes() {
    if (!isFull()) {
      return Long.MAX_VALUE;
    }
    return isFull ? 0 : capacityBytes - usedBytes();
  }

  private long usedBytes() {
    return Stream.concat(files.values().stream(), unlinked.values().stream())
        .distinct()
        .mapToLong(SimFile::size)
        .sum();
  }

  /** While the disk is full, a write that would extend a file fails. Ends any other limit. */
  public void setFull(boolean isFull) {
    this.isFull = isFull;
    capacityBytes = Long.MAX_VALUE;
  }

  /** Returns an independent disk with the current files, like a snapshot of a virtual machine. */
  public SimDisk copy() {
    SimDisk copy = new SimDisk();
    copy.restore(this);
    return copy;
  }

  /** Replaces all files with those of another disk. */
  public void restore(SimDisk backup) {
    restore(backup.files);
  }

  void restore(Map<Path, SimFile> entries) {
    files.clear();
    entries.forEach((path, file) -> files.put(fileSystem.getPath(path.toString()), file.copy()));
  }

  private void requireParent(Path path) throws NoSuchFileException {
    if (path.getParent() != null) {
      find(path.getParent());
    }
  }

  private void requireNoEntries(Path path) throws DirectoryNotEmptyException {
    if (files.keySet().stream().anyMatch(entry -> path.equals(entry.getParent()))) {
      throw new DirectoryNotEmptyException(path.toString());
    }
  }

  private SimFile find(Path path) throws NoSuchFileException {
    SimFile file = files.get(path);
    if (file == null) {
      throw new NoSuchFileException(path.toString());
    }
    return file;
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    boolean mustBeNew = options.contains(StandardOpenOption.CREATE_NEW);
    if (mustBeNew && files.containsKey(path)) {
      throw new FileAlreadyExistsException(path.toString());
    }
    if (mustBeNew || options.contains(StandardOpenOption.CREATE)) {
      requireParent(path);
      beforeChange("create", path);
      files.putIfAbsent(path, new SimFile(false));
    }
    SimFile file = find(path);
    if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
      file.truncate(0);
    }
    if (options.contains(StandardOpenOption.DELETE_ON_CLOSE)) {
      unlinked.put(path, files.remove(path));
    }
    return new SimFileChannel(this, path, file);
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
    find(directory);
    List<Path> entries = new ArrayList<>();
    for (Path path : files.keySet()) {
      if (directory.equals(path.getParent()) && filter.accept(path)) {
        entries.add(path);
      }
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return entries.iterator();
      }

      @Override
      public void close() {
        // The listing holds no resource.
      }
    };
  }

  /**
   * Also creates the parents, because {@link SimPath} lacks the methods that Files needs for it.
   */
  @Override
  public void createDirectory(Path path, FileAttribute<?>... attributes) {
    if (path.getParent() != null) {
      createDirectory(path.getParent());
    }
    if (!files.containsKey(path)) {
      beforeChange("mkdir", path);
      files.put(path, new SimFile(true));
    }
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    requireParent(link);
    beforeChange("link", link);
    files.put(link, find(existing));
  }

  @Override
  public void delete(Path path) throws IOException {
    find(path);
    requireNoEntries(path);
    beforeChange("delete", path);
    files.remove(path);
  }

  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    find(source);
    requireParent(target);
    List<CopyOption> given = List.of(options);
    if (files.containsKey(target)
        && !given.contains(StandardCopyOption.REPLACE_EXISTING)
        && !given.contains(StandardCopyOption.ATOMIC_MOVE)) {
      throw new FileAlreadyExistsException(target.toString());
    }
    beforeChange("rename", source);
    for (Path path : files.keySet().stream().filter(it -> it.startsWith(source)).toList()) {
      Path renamed = path.equals(source) ? target : target.resolve(source.relativize(path));
      files.put(renamed, files.remove(path));
    }
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    find(path);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    return type.cast(find(path));
  }

  @Override
  public String getScheme() {
    return "sim";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Path getPath(URI uri) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    Files.write(target, Files.readAllBytes(source), StandardOpenOption.CREATE_NEW);
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return find(one) == find(other);
  }

  @Override
  public boolean isHidden(Path path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileStore getFileStore(Path path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    // All files have the same owner and mode, so the setters do nothing.
    InvocationHandler view =
        (_, method, _) -> method.getName().equals("readAttributes") ? find(path) : null;
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, view));
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
    throw new UnsupportedOperationException();
  }
}
