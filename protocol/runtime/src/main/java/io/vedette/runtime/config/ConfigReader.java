package io.vedette.runtime.config;

import io.vedette.runtime.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Parses configuration text into directive lines, dropping comments and empty lines. {@code include
 * FILE} is replaced by the lines of that file or, for a pattern, of all matching files. Malformed
 * lines are returned with the others and reported later by {@link ConfigSet#load}.
 */
public final class ConfigReader {
  private static final int MAX_INCLUDE_DEPTH = 16;
  private static final String INCLUDE = "include";

  private final List<ConfigLine> lines = new ArrayList<>();

  /** The directory that the {@code dir} lines so far have selected. */
  private Path directory = Path.of("");

  private ConfigReader() {}

  /** The lines of a file and of those that it includes. */
  public static List<ConfigLine> readFile(Path file) throws ConfigException {
    ConfigReader reader = new ConfigReader();
    reader.include(file, 0);
    return reader.lines;
  }

  /**
   * Parses configuration text that has one char per byte.
   *
   * @param source the name of the text in error messages
   */
  public static List<ConfigLine> readText(String source, String text) throws ConfigException {
    ConfigReader reader = new ConfigReader();
    reader.read(source, text, 0);
    return reader.lines;
  }

  private void read(String source, String text, int depth) {
    int number = 0;
    for (String line : (Iterable<String>) text.lines()::iterator) {
      readLine(source, ++number, line.strip(), depth);
    }
  }

  private void readLine(String source, int number, String line, int depth) {
    if (line.isEmpty() || line.startsWith("#")) {
      return;
    }
    List<String> words = new ArrayList<>(ConfigTokenizer.split(line).orElse(List.of()));
    if (words.isEmpty()) {
      String problem = "Unbalanced quotes in configuration line";
      lines.add(new ConfigLine(source, number, line, words, problem));
      return;
    }
    words.set(0, words.getFirst().toLowerCase(Locale.ROOT));
    ConfigLine parsed = new ConfigLine(source, number, line, words, null);
    if (parsed.name().equals("dir") && words.size() == 2 && words.get(1).indexOf(0) < 0) {
      directory = directory.resolve(ByteStrings.decode(words.get(1)));
    }
    if (!parsed.name().equals(INCLUDE)) {
      lines.add(parsed);
      return;
    }
    try {
      include(parsed, depth + 1);
    } catch (ConfigException e) {
      lines.add(new ConfigLine(source, number, line, words, e.reason()));
    }
  }

  private void include(ConfigLine line, int depth) throws ConfigException {
    if (line.arguments().size() != 1) {
      throw new ConfigException("wrong number of arguments");
    }
    if (depth > MAX_INCLUDE_DEPTH) {
      throw new ConfigException("include nested deeper than " + MAX_INCLUDE_DEPTH + " files");
    }
    String name = ByteStrings.decode(line.arguments().getFirst());
    List<Path> files = IncludePattern.files(Path.of(name));
    if (files.stream().noneMatch(Files::exists) && Files.isDirectory(directory)) {
      // Redis changes its working directory as soon as it reads dir.
      files = IncludePattern.files(directory.resolve(name));
    }
    for (Path file : files) {
      include(file, depth);
    }
  }

  private void include(Path file, int depth) throws ConfigException {
    String text;
    try {
      text = ConfigText.read(file);
    } catch (IOException e) {
      throw new ConfigException("can't open config file '" + file + "': " + FileErrors.reason(e));
    }
    read(file.toString(), text, depth);
  }
}
