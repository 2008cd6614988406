package io.vedette.control.wire;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the cluster secrets from {@code control-secret-file} and reloads them when the file
 * changes. Changes take effect at the next handshake.
 */
final class SecretFile {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private static final Set<PosixFilePermission> OTHERS =
      Set.of(
          PosixFilePermission.GROUP_READ,
          PosixFilePermission.GROUP_WRITE,
          PosixFilePermission.OTHERS_READ,
          PosixFilePermission.OTHERS_WRITE);

  private final Path file;
  private final String database;
  private FileTime lastModified;
  private MemberSecrets secrets;

  /**
   * Reads the file.
   *
   * @throws IOException if it cannot be read, is accessible to other users, or holds no secret; the
   *     message is for the operator
   */
  SecretFile(Path file, String database) throws IOException {
    this.file = file;
    this.database = database;
    this.lastModified = Files.getLastModifiedTime(file);
    this.secrets = read();
  }

  private MemberSecrets read() throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(file, PosixFileAttributeView.class, new LinkOption[0]);
    if (view != null && view.readAttributes().permissions().stream().anyMatch(OTHERS::contains)) {
      throw new IOException(
          "the file is accessible to users other than its owner; run chmod 600 " + file);
    }
    try {
      return MemberSecrets.parse(Files.readString(file), database);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns the current secrets, or the previous ones while the file is invalid. */
  synchronized MemberSecrets secrets() {
    try {
      FileTime changed = Files.getLastModifiedTime(file);
      if (!changed.equals(lastModified)) {
        lastModified = changed;
        secrets = read();
        LOG.info("Reloaded {}: {} secrets in use", file, secrets.all().size());
      }
    } catch (IOException e) {
      LOG.warn("Cannot reload {}; keeping the previous secrets: {}", file, e.getMessage());
    }
    return secrets;
  }
}
