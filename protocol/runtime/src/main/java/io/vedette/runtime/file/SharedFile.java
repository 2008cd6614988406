package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Set;

/**
 * Rewrites a small text file that the operator also manages, such as a configuration or ACL file.
 * The file keeps its owner and group, a symbolic link is followed, and a write blocks until it is
 * durable.
 *
 * <p>The file is replaced atomically by a rename. It is overwritten in place if it is a mount
 * point, if its directory is read-only, or if a new file cannot be given the same owner and group.
 */
public final class SharedFile {
  static final Set<PosixFilePermission> OWNER_ONLY =
      Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

  private static final int MAX_LINKS = 40;

  private SharedFile() {}

  /** Keeps the file's mode. A new file is accessible only to its owner. */
  public static void write(Path file, byte[] text) throws IOException {
    Path target = followLinks(file);
    boolean hasMode = DurableFile.isPosix(target) && Files.exists(target);
    write(target, text, hasMode ? Files.getPosixFilePermissions(target) : OWNER_ONLY);
  }

  /** Makes the file accessible only to its owner, whatever its mode was. */
  public static void writeSecret(Path file, byte[] text) throws IOException {
    write(followLinks(file), text, OWNER_ONLY);
  }

  /** Unlike {@link Path#toRealPath}, accepts a link whose target does not exist yet. */
  private static Path followLinks(Path file) throws IOException {
    Path target = file.toAbsolutePath();
    for (int links = 0; Files.isSymbolicLink(target); links++) {
      if (links == MAX_LINKS) {
        throw new FileSystemException(file.toString(), null, "Too many levels of symbolic links");
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return target;
  }

  private static void write(Path target, byte[] text, Set<PosixFilePermission> mode)
      throws IOException {
    if (!DurableFile.isPosix(target)) {
      // The new file inherits the access rights of its directory.
      DurableFile.replace(
          target, target.resolveSibling(target.getFileName() + ".new"), ByteBuffer.wrap(text));
      return;
    }
    boolean canOverwrite = Files.isRegularFile(target) && Files.isWritable(target);
    if (canOverwrite && !Files.isWritable(target.getParent())
        || !tryReplace(target, text, mode, canOverwrite)) {
      if (trySetMode(target, mode)) {
        overwrite(target, text);
      } else {
        // The file belongs to an earlier user ID, as after a change of a pod's runAsUser.
        tryReplace(target, text, mode, false);
      }
    }
  }

  private static boolean trySetMode(Path file, Set<PosixFilePermission> mode) throws IOException {
    if (Files.getPosixFilePermissions(file).equals(mode)) {
      return true;
    }
    try {
      Files.setPosixFilePermissions(file, mode);
      return true;
    } catch (FileSystemException notOwner) {
      return false;
    }
  }

  /** Returns false if the file must be overwritten instead. Leaves no temporary file behind. */
  private static boolean tryReplace(
      Path target, byte[] text, Set<PosixFilePermission> mode, boolean canOverwrite)
      throws IOException {
    Path temporary =
        Files.createTempFile(
            target.getParent(),
            target.getFileName().toString(),
            ".new",
            PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    try {
      try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
        if (Files.exists(target) && !tryCopyOwnership(target, temporary) && canOverwrite) {
          return false;
        }
        Files.setPosixFilePermissions(temporary, mode);
        writeFrom(0, text, channel);
        channel.force(true);
      }
      try {
        DurableFile.rename(temporary, target);
      } catch (FileSystemException e) {
        if (canOverwrite) {
          return false;
        }
        throw e;
      }
      DurableFile.syncDirectory(target.getParent());
      return true;
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private static boolean tryCopyOwnership(Path from, Path to) throws IOException {
    PosixFileAttributes wanted = Files.readAttributes(from, PosixFileAttributes.class);
    PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    PosixFileAttributes present = view.readAttributes();
    try {
      if (!present.group().equals(wanted.group())) {
        view.setGroup(wanted.group());
      }
      if (!present.owner().equals(wanted.owner())) {
        view.setOwner(wanted.owner());
      }
      return true;
    } catch (FileSystemException notPermitted) {
      return false;
    }
  }

  /**
   * Overwrites a file in place. It pads with blank lines, first to reserve the space and then to
   * cover the end of the old text. A full disk or a killed process therefore leaves the old or the
   * new text. Each step is synced before the next: NFS reports a full disk only then, and a new
   * length must not become durable with the old text.
   */
  static void overwrite(Path target, byte[] text) throws IOException {
    try (FileChannel channel = FileChannel.open(target, StandardOpenOption.WRITE)) {
      int oldSize = Math.toIntExact(channel.size());
      byte[] padded = new byte[Math.max(oldSize, text.length)];
      Arrays.fill(padded, (byte) '\n');
      writeFrom(oldSize, padded, channel);
      channel.force(true);
      System.arraycopy(text, 0, padded, 0, text.length);
      writeFrom(0, padded, channel);
      channel.force(true);
      channel.truncate(text.length);
      channel.force(true);
    }
  }

  private static void writeFrom(int offset, byte[] content, FileChannel channel)
      throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(content).position(offset);
    while (rest.hasRemaining()) {
      channel.write(rest, rest.position());
    }
  }
}
