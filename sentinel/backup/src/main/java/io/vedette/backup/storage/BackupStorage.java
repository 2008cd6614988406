package io.vedette.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A directory tree of files that are written once and appear atomically. Names are relative paths
 * with {@code /} as the separator. All methods block and are thread-safe. {@code toString} returns
 * the location.
 */
public interface BackupStorage {
  /** A file that is being written. Closing it before {@link #commit} discards it. */
  abstract class Upload extends OutputStream {
    /** Announces the approximate size of the file, within its first megabytes. */
    public void expectBytes(long bytes) {}

    /** Makes the file durable and visible. It replaces a file of the same name. */
    public abstract void commit() throws IOException;

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }
  }

  /**
   * Returns the storage at a directory or at {@code s3://BUCKET/PREFIX}. Performs no I/O.
   *
   * @throws IllegalArgumentException if the location is malformed or unsupported
   */
  static BackupStorage at(String location) {
    if (location.startsWith(S3Storage.SCHEME)) {
      try {
        return S3Storage.at(location, System.getenv());
      } catch (NoClassDefFoundError e) {
        throw new IllegalArgumentException(
            "S3 needs the AWS SDK, which the embedded cluster omits; use a directory", e);
      }
    }
    if (location.matches("\\w+://.*")) {
      throw new IllegalArgumentException("a location must be a directory or s3://BUCKET/PREFIX");
    }
    return new DirectoryStorage(Path.of(location));
  }

  /** Returns a subdirectory, which need not exist yet. */
  BackupStorage directory(String name);

  Upload create(String name) throws IOException;

  /**
   * Opens a file.
   *
   * @throws java.nio.file.NoSuchFileException if it does not exist
   */
  InputStream open(String name) throws IOException;

  /**
   * Returns the sizes of the files directly in this directory, by name. Subdirectories have the
   * size 0 and names that end in {@code /}. A missing directory is empty.
   */
  SortedMap<String, Long> sizes() throws IOException;

  /** Returns the entries of {@link #sizes} whose names sort after a text, which may be empty. */
  default SortedMap<String, Long> sizesAfter(String start) throws IOException {
    return new TreeMap<>(sizes()).tailMap(start, false);
  }

  /** Returns the sorted names of {@link #sizes}. */
  default List<String> list() throws IOException {
    return List.copyOf(sizes().keySet());
  }

  /**
   * Returns this storage for a task that must survive an outage: it retries for minutes instead of
   * seconds, and logs each retry.
   */
  default BackupStorage withLongRetries(Consumer<String> log) {
    return this;
  }

  /**
   * Returns this storage, but unavailable while its root lacks the given file, if one is given. An
   * unmounted share otherwise looks like an empty directory. Object stores need no such test.
   */
  default BackupStorage requiring(Supplier<Optional<String>> file) {
    return this;
  }

  /** Deletes a file if it exists. A subdirectory disappears with its last file. */
  void delete(String name) throws IOException;

  /**
   * Discards uploads that were neither committed nor closed, as after a crash, in this directory
   * and below. A storage that keeps nothing of such uploads has nothing to do.
   *
   * @param names selects uploads by the name that their file would have had
   * @param beforeMs spares uploads that were active at this Unix time or later. An upload that this
   *     process has open is active now.
   */
  default void discardUploads(Predicate<String> names, long beforeMs) throws IOException {}

  default void write(String name, byte[] content) throws IOException {
    try (Upload upload = create(name)) {
      upload.write(content);
      upload.commit();
    }
  }

  default byte[] read(String name) throws IOException {
    try (InputStream in = open(name)) {
      return in.readAllBytes();
    }
  }
}
