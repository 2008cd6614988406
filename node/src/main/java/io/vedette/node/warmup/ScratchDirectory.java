package io.vedette.node.warmup;

import io.vedette.runtime.process.WarmUpThreads;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the files of the scratch copies. It is deleted as soon as they have opened their files, so
 * that nothing remains if the process crashes later.
 */
final class ScratchDirectory implements Closeable {
  private static final String PREFIX = WarmUpThreads.DIRECTORY_PREFIX;
  private static final long PID = ProcessHandle.current().pid();

  /** The disk space that must be free, so that the scratch files never make a real write fail. */
  private static final long MIN_FREE_BYTES = 64L << 20;

  private final Path path;
  private final List<FileChannel> unlinked = new ArrayList<>();

  ScratchDirectory(Path parent) {
    path = parent.resolve(PREFIX + PID);
  }

  /** Creates the directory, and deletes those of processes that exited before {@link #unlink}. */
  Path create() throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(path.getParent(), PREFIX + "*")) {
      for (Path other : found) {
        String pid = other.getFileName().toString().substring(PREFIX.length());
        if (other.equals(path)
            || pid.matches("\\d{1,10}") && ProcessHandle.of(Long.parseLong(pid)).isEmpty()) {
          delete(other);
        }
      }
    }
    if (path.getParent().toFile().getUsableSpace() < MIN_FREE_BYTES) {
      throw new IOException("the disk of " + path.getParent() + " is almost full");
    }
    return Files.createDirectory(path);
  }

  /** Deletes the directory. Its open files stay writable. */
  void unlink() throws IOException {
    for (Path file : list(path)) {
      if (file.toString().endsWith(".aof")) {
        try {
          unlinked.add(FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
        } catch (NoSuchFileException _) {
          // A replica has just deleted the file that its full resync replaced.
        }
      }
    }
    delete(path);
  }

  /** Frees the space of the append-only files, mostly before their contents reach the disk. */
  void truncate() throws IOException {
    for (FileChannel file : unlinked) {
      file.truncate(0);
    }
  }

  @Override
  public void close() throws IOException {
    truncate();
    for (FileChannel file : unlinked) {
      file.close();
    }
    delete(path);
  }

  /** Deletes the directory if it exists. Thread-safe. */
  void delete() throws IOException {
    delete(path);
  }

  private static void delete(Path directory) throws IOException {
    for (Path file : list(directory).reversed()) {
      Files.deleteIfExists(file);
    }
  }

  /** Lists a tree, parents first. Unlike {@link Files#walk}, it tolerates files that disappear. */
  private static List<Path> list(Path root) throws IOException {
    List<Path> all = new ArrayList<>(List.of(root));
    if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(root)) {
        for (Path child : children) {
          all.addAll(list(child));
        }
      }
    }
    return all;
  }
}
