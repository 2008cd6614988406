package io.vedette.node.settings;

import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/**
 * Parses the path of an existing directory and shows it as an absolute path, as Redis does for
 * {@code dir}.
 */
final class DirectoryType implements DirectiveType<Path> {
  /** Where the process was started. */
  static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();

  @Override
  public Path parse(List<String> arguments, Path current) throws InvalidValueException {
    byte[] bytes = arguments.getFirst().getBytes(StandardCharsets.ISO_8859_1);
    String name = new String(bytes, StandardCharsets.UTF_8);
    Path directory;
    try {
      directory = WORKING_DIRECTORY.resolve(name).normalize();
    } catch (InvalidPathException e) {
      throw new InvalidValueException("No such file or directory");
    }
    if (name.isEmpty() || !Files.exists(directory)) {
      throw new InvalidValueException("No such file or directory");
    }
    if (!Files.isDirectory(directory)) {
      throw new InvalidValueException("Not a directory");
    }
    return directory;
  }

  @Override
  public List<String> format(Path value) {
    byte[] bytes = value.toString().getBytes(StandardCharsets.UTF_8);
    return List.of(new String(bytes, StandardCharsets.ISO_8859_1));
  }
}
