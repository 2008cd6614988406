package io.vedette.tests.simulation.disk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Arrays;
import java.util.Set;
import java.util.random.RandomGenerator;

/** The content of a simulated file, and how much of it is fsynced. */
final class SimFile implements PosixFileAttributes {
  private static final GroupPrincipal OWNER = () -> "vedette";

  private final boolean isDirectory;
  private byte[] bytes = new byte[0];
  private int size;
  private int syncedSize;

  SimFile(boolean isDirectory) {
    this.isDirectory = isDirectory;
  }

  SimFile copy() {
    SimFile copy = new SimFile(isDirectory);
    copy.bytes = Arrays.copyOf(bytes, size);
    copy.size = size;
    copy.syncedSize = syncedSize;
    return copy;
  }

  String text() {
    return new String(bytes, 0, size, StandardCharsets.ISO_8859_1);
  }

  int read(ByteBuffer target, long position) {
    if (position >= size) {
      return -1;
    }
    int length = Math.min(target.remaining(), size - (int) position);
    target.put(bytes, (int) position, length);
    return length;
  }

  int write(ByteBuffer source, long position) {
    int length = source.remaining();
    int end = (int) position + length;
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * end);
    }
    Arrays.fill(bytes, size, Math.max(size, (int) position), (byte) 0);
    source.get(bytes, (int) position, length);
    size = Math.max(size, end);
    return length;
  }

  void truncate(long newSize) {
    size = (int) Math.min(size, newSize);
    syncedSize = Math.min(syncedSize, size);
  }

  void sync() {
    syncedSize = size;
  }

  void dropUnsyncedBytes() {
    size = syncedSize;
  }

  /** Keeps the fsynced bytes and, in half of the cases, a random prefix of the rest. */
  void losePower(RandomGenerator random) {
    size = random.nextBoolean() ? syncedSize : random.nextInt(syncedSize, size + 1);
    syncedSize = size;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public boolean isDirectory() {
    return isDirectory;
  }

  @Override
  public boolean isRegularFile() {
    return !isDirectory;
  }

  @Override
  public boolean isSymbolicLink() {
    return false;
  }

  @Override
  public boolean isOther() {
    return false;
  }

  @Override
  public FileTime creationTime() {
    return FileTime.fromMillis(0);
  }

  @Override
  public FileTime lastModifiedTime() {
    return creationTime();
  }

  @Override
  public FileTime lastAccessTime() {
    return creationTime();
  }

  @Override
  public Object fileKey() {
    return this;
  }

  @Override
  public UserPrincipal owner() {
    return OWNER;
  }

  @Override
  public GroupPrincipal group() {
    return OWNER;
  }

  @Override
  public Set<PosixFilePermission> permissions() {
    return Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
  }
}
