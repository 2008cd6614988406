package io.vedette.runtime.config;

import io.vedette.runtime.file.SharedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The configuration file that a process was started with, for CONFIG REWRITE. Blocking; not for an
 * event loop under load.
 */
public final class ConfigFile {
  private final Path path;

  /** A relative path is resolved against the process's initial working directory. */
  public ConfigFile(Path path) {
    this.path = path.toAbsolutePath().normalize();
  }

  public Path path() {
    return path;
  }

  /** Writes the current values to the file, and returns when they are durable. */
  public void rewrite(ConfigSet config) throws IOException {
    String present = Files.exists(path) ? ConfigText.read(path) : "";
    byte[] text = ConfigRewriter.rewrite(present, config).getBytes(StandardCharsets.ISO_8859_1);
    SharedFile.write(path, text);
  }
}
