package io.vedette.backup.archive;

import io.vedette.backup.storage.BackupStorage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Keeps files in a map. */
final class MapStorage implements BackupStorage {
  final NavigableMap<String, byte[]> files;
  private final String prefix;

  MapStorage() {
    this(new ConcurrentSkipListMap<>(), "");
  }

  private MapStorage(NavigableMap<String, byte[]> files, String prefix) {
    this.files = files;
    this.prefix = prefix;
  }

  @Override
  public BackupStorage directory(String name) {
    return new MapStorage(files, prefix + name + "/");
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
      public void commit() {
        files.put(prefix + name, content.toByteArray());
      }
    };
  }

  @Override
  public InputStream open(String name) throws IOException {
    if (!files.containsKey(prefix + name)) {
      throw new NoSuchFileException(prefix + name);
    }
    return new ByteArrayInputStream(files.get(prefix + name));
  }

  @Override
  public List<String> list() {
    return files.subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream()
        .map(path -> path.substring(prefix.length()))
        .map(path -> path.contains("/") ? path.substring(0, path.indexOf('/') + 1) : path)
        .distinct()
        .toList();
  }

  @Override
  public void delete(String name) {
    files.remove(prefix + name);
  }
}
