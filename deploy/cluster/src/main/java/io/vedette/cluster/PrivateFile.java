package io.vedette.cluster;

import io.vedette.runtime.file.SharedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** Writes files that contain secrets and that only their owner may read. */
public final class PrivateFile {
  private static final int SECRET_BYTES = 32;

  private PrivateFile() {}

  /** Writes a file with a new random secret, for {@code control-secret-file}. */
  public static void writeSecret(Path file) throws IOException {
    byte[] random = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(random);
    write(file, List.of(HexFormat.of().formatHex(random)));
  }

  /** Replaces the file as described for {@link SharedFile}. */
  public static void write(Path file, List<String> lines) throws IOException {
    String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    SharedFile.writeSecret(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
