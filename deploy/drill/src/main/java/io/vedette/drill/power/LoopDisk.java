package io.vedette.drill.power;

import io.vedette.client.Await;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.ExternalProgram.Output;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * An XFS file system in a file, whose power can be cut: whatever was not synced is then gone.
 *
 * @param root the mount point
 */
public record LoopDisk(Path image, Path root) implements AutoCloseable {
  /** mkfs.xfs requires at least 300 MiB. The file is sparse. */
  private static final long SIZE_BYTES = 512L << 20;

  /** Enough for any of the machine's tools, however busy it is. */
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(2);

  /**
   * Creates a disk image in this directory and mounts it. If that is not possible, throws a {@link
   * ClusterException} that names the requirements.
   */
  public static LoopDisk mount(Path directory) {
    if (!System.getProperty("os.name").equals("Linux")) {
      throw new ClusterException("skipped: power-loss drills need Linux");
    }
    LoopDisk disk = new LoopDisk(directory.resolve("disk.img"), directory.resolve("disk"));
    try {
      disk.make();
      return disk;
    } catch (IOException e) {
      throw new ClusterException(
          "cannot create a disk image in " + directory + ": " + e.getMessage(), e);
    }
  }

  private void make() throws IOException {
    Files.createDirectories(root);
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(SIZE_BYTES);
    }
    tool("mkfs.xfs", "-q", "-f", image.toString());
    Output mounted = run("mount", "-o", "loop", image.toString(), root.toString());
    if (mounted.status() != 0) {
      Files.delete(image);
      throw new ClusterException(
          "cannot mount the disk image; power-loss drills need root and loop devices,"
              + " which most containers lack: "
              + mounted.text().strip());
    }
  }

  /** Shuts down the file system, discarding data that was not fsynced. */
  public void cutPower() {
    tool("xfs_io", "-x", "-c", "shutdown", root.toString());
  }

  /** Remounts the file system, which must no longer be in use. */
  public void restorePower() {
    if (!Await.until(WAIT_TIMEOUT, () -> run("umount", root.toString()).status() == 0)) {
      throw new ClusterException(root + " is still in use");
    }
    // Deleting the mount point removes its copies in other mount namespaces. They would keep the
    // stopped file system, and the next mount would reuse it.
    try {
      Files.delete(root);
      Files.createDirectory(root);
    } catch (IOException e) {
      throw new ClusterException("cannot recreate " + root + ": " + e.getMessage(), e);
    }
    tool("mount", "-o", "loop", image.toString(), root.toString());
  }

  private static void tool(String... command) {
    Output output = run(command);
    if (output.status() != 0) {
      throw new ClusterException(String.join(" ", command) + ": " + output.text().strip());
    }
  }

  private static Output run(String... command) {
    try {
      return ExternalProgram.run(List.of(command), WAIT_TIMEOUT);
    } catch (ClusterException e) {
      throw new ClusterException(
          e.getMessage() + "\nPower-loss drills require the xfsprogs package.", e);
    }
  }

  @Override
  public void close() {
    run("umount", "--lazy", root.toString());
    try {
      Files.deleteIfExists(image);
    } catch (IOException e) {
      throw new ClusterException("cannot delete " + image + ": " + e.getMessage(), e);
    }
  }
}
