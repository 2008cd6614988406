package io.vedette.runtime.config;

import io.vedette.runtime.glob.Glob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Expands the path or glob pattern of an {@code include} into files, sorted by name. */
final class IncludePattern {
  private IncludePattern() {}

  /**
   * Returns the matching files, which may be none.
   *
   * @param path may have a pattern in any component
   */
  static List<Path> files(Path path) throws ConfigException {
    boolean isPattern = false;
    for (Path part : path) {
      isPattern |= isPattern(bytes(part));
    }
    if (!isPattern) {
      return List.of(path);
    }
    Path absolute = path.toAbsolutePath();
    List<Path> found = List.of(absolute.getRoot());
    for (Path part : absolute) {
      found = below(found, part);
    }
    return found.stream().filter(Files::isRegularFile).toList();
  }

  private static List<Path> below(List<Path> directories, Path part) throws ConfigException {
    List<Path> found = new ArrayList<>();
    byte[] pattern = bytes(part);
    for (Path directory : directories) {
      if (!isPattern(pattern)) {
        found.add(directory.resolve(part));
      } else if (Files.isDirectory(directory)) {
        found.addAll(matching(directory, pattern));
      }
    }
    return found;
  }

  private static List<Path> matching(Path directory, byte[] pattern) throws ConfigException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
      for (Path path : all) {
        byte[] name = bytes(path.getFileName());
        if (Glob.matches(pattern, name) && (name[0] != '.' || pattern[0] == '.')) {
          found.add(path);
        }
      }
    } catch (IOException e) {
      throw new ConfigException("can't list " + directory + ": " + e.getMessage());
    }
    found.sort(Comparator.naturalOrder());
    return found;
  }

  private static boolean isPattern(byte[] name) {
    return Glob.isPattern(name, 0, name.length);
  }

  private static byte[] bytes(Path name) {
    return name.toString().getBytes(StandardCharsets.UTF_8);
  }
}
