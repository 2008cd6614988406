package io.vedette.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;

/** Writes files that contain secrets and that only their owner may read. */
public final class PrivateFile {
  private static final int SECRET_BYTES = 32;

  private PrivateFile() {}

  /** Writes one with a new secret, for {@code control-secret-file}. */
  public static void writeSecret(Path file) throws IOException {
    byte[] random = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(random);
    write(file, List.of(HexFormat.of().formatHex(random)));
  }

  /** Writes the file atomically: a concurrent reader sees either the old or the new content. */
  public static void write(Path file, List<String> lines) throws IOException {
    Path fresh =
        Files.createTempFile(
            file.getParent(),
            file.getFileName().toString(),
            ".new",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      Files.write(fresh, lines);
      Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }
}
