package io.vedette.tests.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** An open {@link SimFile}. Supports the operations that persistence and recovery use. */
final class SimFileChannel extends FileChannel {
  private final SimDisk disk;
  private final Path path;
  private final SimFile file;
  private long position;

  SimFileChannel(SimDisk disk, Path path, SimFile file) {
    this.path = path;
    this.disk = disk;
    this.file = file;
  }

  @Override
  public int read(ByteBuffer target) {
    int length = file.read(target, position);
    position += Math.max(0, length);
    return length;
  }

  @Override
  public int read(ByteBuffer target, long at) {
    return file.read(target, at);
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    int length = write(source, position);
    position += length;
    return length;
  }

  @Override
  public int write(ByteBuffer source, long at) throws IOException {
    if (at + source.remaining() - file.size() > disk.freeBytes()) {
      throw new IOException("No space left on device");
    }
    disk.beforeChange("write", path);
    return file.write(source, at);
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long at) {
    position = at;
    return this;
  }

  @Override
  public long size() {
    return file.size();
  }

  @Override
  public FileChannel truncate(long size) {
    disk.beforeChange("truncate", path);
    file.truncate(size);
    position = Math.min(position, size);
    return this;
  }

  @Override
  public void force(boolean metadata) {
    disk.sync(path, file);
  }

  @Override
  protected void implCloseChannel() {
    // The channel holds no resource.
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferTo(long at, long count, WritableByteChannel target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long at, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long at, long size) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock lock(long at, long size, boolean shared) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock tryLock(long at, long size, boolean shared) throws IOException {
    throw new IOException("No locks available");
  }
}
