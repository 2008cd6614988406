package io.vedette.backup.archive;

import io.vedette.backup.storage.BackupStorage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/** Keeps files in a map. */
public final class MapStorage implements BackupStorage {
  /** Sees each request before it runs, and may fail it. */
  public interface Observer {
    /**
     * The operation is one of put, get, list, delete and discard. Only put has a size. The path of
     * a listing ends with its start.
     */
    void before(String operation, String path, int bytes) throws IOException;
  }

  public final NavigableMap<String, byte[]> files;
  private final String prefix;
  private final Observer observer;

  public MapStorage() {
    this(new ConcurrentSkipListMap<>(), "", (_, _, _) -> {});
  }

  private MapStorage(NavigableMap<String, byte[]> files, String prefix, Observer observer) {
    this.files = files;
    this.prefix = prefix;
    this.observer = observer;
  }

  /** Returns another view of the same files. */
  public MapStorage observedBy(Observer other) {
    return new MapStorage(files, prefix, other);
  }

  @Override
  public BackupStorage directory(String name) {
    return new MapStorage(files, prefix + name + (name.endsWith("/") ? "" : "/"), observer);
  }

  @Override
  public Upload create(String name) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    return new Upload() {
      @Override
      public void write(byte[] bytes, int offset, int length) {
        content.write(bytes, offset, length);
      }

      @Override
      public void commit() throws IOException {
        observer.before("put", prefix + name, content.size());
        files.put(prefix + name, content.toByteArray());
      }
    };
  }

  @Override
  public InputStream open(String name) throws IOException {
    observer.before("get", prefix + name, 0);
    byte[] bytes = files.get(prefix + name);
    if (bytes == null) {
      throw new NoSuchFileException(prefix + name);
    }
    return new ByteArrayInputStream(bytes);
  }

  @Override
  public SortedMap<String, Long> sizes() throws IOException {
    return sizesAfter("");
  }

  @Override
  public SortedMap<String, Long> sizesAfter(String start) throws IOException {
    observer.before("list", prefix + start, 0);
    NavigableMap<String, Long> sizes = new TreeMap<>();
    files
        .subMap(prefix, prefix + Character.MAX_VALUE)
        .forEach((path, bytes) -> {
          int end = path.indexOf('/', prefix.length()) + 1;
          sizes.put(
              path.substring(prefix.length(), end == 0 ? path.length() : end),
              end == 0 ? bytes.length : 0L);
        });
    return sizes.tailMap(start, false);
  }

  @Override
  public void discardUploads(Predicate<String> names, long beforeMs) throws IOException {
    observer.before("discard", prefix, 0);
  }

  @Override
  public String toString() {
    return prefix;
  }

  @Override
  public void delete(String name) throws IOException {
    observer.before("delete", prefix + name, 0);
    files.remove(prefix + name);
  }
}
