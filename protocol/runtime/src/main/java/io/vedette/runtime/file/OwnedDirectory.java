package io.vedette.runtime.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A directory that a process recreates if it is deleted or renamed, with its former permissions. It
 * is never recreated below a mount point whose file system is gone, because the next mount would
 * hide the files. The constructor and all methods block. Immutable.
 */
public final class OwnedDirectory {
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");

  private final Path path;
  private final Optional<Path> mountPoint;
  private final Map<Path, Set<PosixFilePermission>> modes = new HashMap<>();

  /** Records the file system and the permissions. The directory need not exist yet. */
  public OwnedDirectory(Path path) {
    this.path = path;
    this.mountPoint = findMountPoint();
    for (Path level = path.toAbsolutePath(); level != null; level = level.getParent()) {
      try {
        modes.put(level, Files.getPosixFilePermissions(level));
      } catch (IOException | UnsupportedOperationException _) {
        // This level is created with the default permissions.
      }
    }
  }

  public Path path() {
    return path;
  }

  /**
   * Creates the directory and its parents durably, unless they exist.
   *
   * @throws IOException with the remedy for the operator
   */
  public void create() throws IOException {
    Optional<Path> present = findMountPoint();
    if (mountPoint.isPresent()
        && !mountPoint.equals(present)
        && present.filter(mountPoint.get()::startsWith).isPresent()) {
      throw new IOException(
          path
              + " is no longer on the file system of "
              + mountPoint.get()
              + "; mount it again. In a container or under systemd that needs a restart, so fetch any data first, as with 'redis-cli --rdb FILE'");
    }
    try {
      create(target());
    } catch (FileSystemException e) {
      String reason =
          e instanceof FileAlreadyExistsException ? "Not a directory" : FileErrors.reason(e);
      throw new IOException(
          "cannot create " + e.getFile() + " (" + reason + "); create it as a writable directory",
          e);
    }
  }

  private void create(Path level) throws IOException {
    if (level.getParent() == null || Files.isDirectory(level)) {
      return;
    }
    create(level.getParent());
    // Unlike createDirectory, this accepts that another thread was faster.
    Files.createDirectories(level);
    if (modes.containsKey(level)) {
      Files.setPosixFilePermissions(level, modes.get(level));
    }
    DurableFile.syncDirectory(level.getParent());
  }

  /** Returns the path behind a symbolic link whose target is missing. */
  private Path target() throws IOException {
    Path absolute = path.toAbsolutePath();
    for (Path level = absolute; level != null && !Files.exists(level); level = level.getParent()) {
      if (Files.isSymbolicLink(level)) {
        return level
            .resolveSibling(Files.readSymbolicLink(level))
            .resolve(level.relativize(absolute));
      }
    }
    return absolute;
  }

  /** Returns the innermost mount point that has, or would get, the directory. */
  private Optional<Path> findMountPoint() {
    try {
      Path level = target();
      while (level.getParent() != null && !Files.exists(level)) {
        level = level.getParent();
      }
      level = level.toRealPath();
      Map<String, String> sources = readMountSources();
      while (level.getParent() != null && !isMountPoint(level, sources.get(level.toString()))) {
        level = level.getParent();
      }
      return Optional.of(level);
    } catch (IOException | UnsupportedOperationException _) {
      return Optional.empty();
    }
  }

  /** A directory that is bound onto itself, as under systemd, hides nothing. */
  private static boolean isMountPoint(Path level, String source) throws IOException {
    if (source != null && !source.equals(level.toString())) {
      return !source.endsWith("//deleted");
    }
    Object device = Files.getAttribute(level, "unix:dev");
    return !device.equals(Files.getAttribute(level.getParent(), "unix:dev"));
  }

  /** Returns Linux's mounted directories by mount point. Bind mounts can share one device. */
  private static Map<String, String> readMountSources() {
    Map<String, String> sources = new HashMap<>();
    try {
      for (String line : new String(Files.readAllBytes(MOUNTS), UTF_8).split("\n")) {
        // The kernel writes spaces and backslashes as octal escapes.
        String[] fields = line.split(" ");
        if (fields.length > 4) {
          sources.put(fields[4].translateEscapes(), fields[3].translateEscapes());
        }
      }
    } catch (IOException _) {
      // Other systems have only the device numbers.
    }
    return sources;
  }
}
