package io.vedette.backup.storage;

import io.vedette.runtime.file.DurableFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps backups in a file system. A file has a hidden name until it is complete and on disk. */
public final class DirectoryStorage implements BackupStorage {
  private static final int BUFFER_BYTES = 64 * 1024;
  private static final Pattern UNFINISHED = Pattern.compile("(.*/)?\\.([^/]+)\\.\\d+\\.part");

  /** The file names of this process's open uploads, which contain a random number. */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path root;
  private final Path path;

  /** The file without which the root counts as unavailable; empty if there is none. */
  private final Supplier<Optional<String>> marker;

  public DirectoryStorage(Path path) {
    this(path, path, Optional::empty);
  }

  private DirectoryStorage(Path root, Path path, Supplier<Optional<String>> marker) {
    this.root = root;
    this.path = path;
    this.marker = marker;
  }

  @Override
  public BackupStorage requiring(Supplier<Optional<String>> file) {
    return new DirectoryStorage(root, path, file);
  }

  private void requireMounted() throws IOException {
    Optional<String> missing = marker.get().filter(name -> !Files.exists(root.resolve(name)));
    if (missing.isPresent()) {
      throw new IOException(
          root
              + " is unavailable: its file '"
              + missing.get()
              + "' is missing; mount the directory, or set a new backup-destination on all sites");
    }
  }

  @Override
  public BackupStorage directory(String name) {
    return new DirectoryStorage(root, path.resolve(name), marker);
  }

  @Override
  public Upload create(String name) throws IOException {
    requireMounted();
    Path target = path.resolve(name).toAbsolutePath();
    try {
      createDurably(target.getParent());
      return new FileUpload(target);
    } catch (IOException e) {
      throw classify(e);
    }
  }

  /** Java reports no error number, and the message depends on the locale. */
  private IOException classify(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    boolean isFull =
        message.matches(".*(No space left|quota exceeded).*")
            || root.toFile().getTotalSpace() > 0 && root.toFile().getUsableSpace() == 0;
    return isFull ? new StorageFullException(message, failure) : failure;
  }

  private static void createDurably(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDurably(directory.getParent());
      Files.createDirectories(directory);
      DurableFile.syncDirectory(directory.getParent());
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    requireMounted();
    return Files.newInputStream(path.resolve(name));
  }

  @Override
  public SortedMap<String, Long> sizes() throws IOException {
    return sizesAfter("");
  }

  @Override
  public SortedMap<String, Long> sizesAfter(String start) throws IOException {
    requireMounted();
    NavigableMap<String, Long> sizes = new TreeMap<>();
    try (Stream<Path> entries = Files.list(path)) {
      // Any entry may be a directory, whose name ends in a slash.
      entries
          .filter(entry -> (entry.getFileName() + "/").compareTo(start) > 0)
          .forEach(entry -> addSize(entry, sizes));
    } catch (NoSuchFileException _) {
      // A missing directory is empty.
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return sizes.tailMap(start, false);
  }

  private static void addSize(Path entry, Map<String, Long> sizes) {
    String name = entry.getFileName().toString();
    try {
      if (!name.startsWith(".")) {
        BasicFileAttributes file = Files.readAttributes(entry, BasicFileAttributes.class);
        sizes.put(file.isDirectory() ? name + "/" : name, file.isDirectory() ? 0 : file.size());
      }
    } catch (NoSuchFileException _) {
      // Another process has just deleted it.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Path file = path.resolve(name);
    Files.deleteIfExists(file);
    try {
      for (Path dir = file.getParent(); dir != null && !dir.equals(root); dir = dir.getParent()) {
        if (!Files.isDirectory(dir, LinkOption.NOFOLLOW_LINKS)) {
          // A symbolic link would be deleted even if its directory had files.
          break;
        }
        Files.deleteIfExists(dir);
      }
    } catch (DirectoryNotEmptyException _) {
      // The directory is not empty, so it stays.
    }
  }

  @Override
  public void discardUploads(Predicate<String> names, long beforeMs) throws IOException {
    Files.walkFileTree(
        path,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Matcher name = UNFINISHED.matcher(path.relativize(file).toString());
            long activeMs =
                OPEN.contains(file.getFileName())
                    ? System.currentTimeMillis()
                    : attributes.lastModifiedTime().toMillis();
            if (name.matches() && activeMs < beforeMs && names.test(name.replaceFirst("$1$2"))) {
              delete(path.relativize(file).toString());
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            // Other writers rename and delete files during the walk.
            return e instanceof NoSuchFileException
                ? FileVisitResult.CONTINUE
                : super.visitFileFailed(file, e);
          }
        });
  }

  @Override
  public String toString() {
    return path.toString();
  }

  private final class FileUpload extends Upload {
    private final Path target;
    private final Path temporary;
    private final FileChannel channel;
    private final OutputStream out;

    FileUpload(Path target) throws IOException {
      this.target = target;
      // Unique, so that two writers cannot mix their bytes, and readable only by its owner.
      temporary =
          Files.createTempFile(target.getParent(), "." + target.getFileName() + ".", ".part");
      channel = FileChannel.open(temporary, StandardOpenOption.WRITE);
      out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
      OPEN.add(temporary.getFileName());
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      try {
        out.write(bytes, offset, length);
      } catch (IOException e) {
        throw classify(e);
      }
    }

    @Override
    public void commit() throws IOException {
      try {
        out.flush();
        channel.force(true);
        DurableFile.install(temporary, target);
      } catch (IOException e) {
        throw classify(e);
      }
    }

    @Override
    public void close() throws IOException {
      OPEN.remove(temporary.getFileName());
      channel.close();
      Files.deleteIfExists(temporary);
    }
  }
}
