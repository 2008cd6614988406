package io.vedette.runtime.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Rewrites a small file that the operator also manages, and that may therefore be a symbolic link
 * or a single-file mount in a container. Writes block until they are durable.
 */
public final class SharedFile {
  public static final Set<PosixFilePermission> OWNER_ONLY =
      Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

  private SharedFile() {}

  /** Who may do what with a file; if it is new, only its owner. */
  public static Set<PosixFilePermission> permissions(Path file) throws IOException {
    return Files.exists(file) ? Files.getPosixFilePermissions(file) : OWNER_ONLY;
  }

  /**
   * Replaces the file's content atomically by renaming a temporary file. If that is impossible (the
   * file is a mount point, or its directory is read-only), writes in place and keeps the existing
   * permissions. Leaves no temporary file behind.
   */
  public static void write(Path file, byte[] text, Set<PosixFilePermission> permissions)
      throws IOException {
    Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    try {
      replace(target, text, permissions);
    } catch (FileSystemException whyNotReplaced) {
      boolean renaming = whyNotReplaced.getOtherFile() != null;
      if (!renaming && Files.isWritable(target.getParent())) {
        throw whyNotReplaced; // A full disk would take a part of the text.
      }
      try {
        DurableFile.write(target, ByteBuffer.wrap(text));
      } catch (IOException e) {
        e.addSuppressed(whyNotReplaced);
        throw e;
      }
    }
  }

  private static void replace(Path target, byte[] text, Set<PosixFilePermission> permissions)
      throws IOException {
    Path temporary =
        Files.createTempFile(
            target.getParent(),
            target.getFileName().toString(),
            ".new",
            PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    try {
      Files.setPosixFilePermissions(temporary, permissions);
      DurableFile.replace(target, temporary, ByteBuffer.wrap(text));
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
