package io.vedette.tests.simulation.site;

import io.vedette.backup.storage.BackupStorage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A destination in memory, as one site sees it. Thread-safe. */
record SimStorage(NavigableMap<String, byte[]> files, String prefix, BooleanSupplier isDown)
    implements BackupStorage {
  private void requireAvailable() throws IOException {
    if (isDown.getAsBoolean()) {
      throw new IOException("the destination is down");
    }
  }

  @Override
  public BackupStorage directory(String name) {
    return new SimStorage(files, prefix + name + (name.endsWith("/") ? "" : "/"), isDown);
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
        requireAvailable();
        files.put(prefix + name, content.toByteArray());
      }
    };
  }

  @Override
  public InputStream open(String name) throws IOException {
    requireAvailable();
    byte[] bytes = files.get(prefix + name);
    if (bytes == null) {
      throw new NoSuchFileException(prefix + name);
    }
    return new ByteArrayInputStream(bytes);
  }

  @Override
  public SortedMap<String, Long> sizes() throws IOException {
    requireAvailable();
    SortedMap<String, Long> sizes = new TreeMap<>();
    files
        .subMap(prefix, prefix + Character.MAX_VALUE)
        .forEach((path, bytes) -> {
          int end = path.indexOf('/', prefix.length()) + 1;
          sizes.put(
              path.substring(prefix.length(), end == 0 ? path.length() : end),
              end == 0 ? bytes.length : 0L);
        });
    return sizes;
  }

  @Override
  public void delete(String name) throws IOException {
    requireAvailable();
    files.remove(prefix + name);
  }
}
