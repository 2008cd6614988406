package io.vedette.runtime.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A redis-server command line: {@code [FILE] [-] [--directive value ...]...}.
 *
 * <p>{@code -} as the first or last argument reads standard input. Directives override standard
 * input, which overrides the file. The argument right after a directive's name is its value, even
 * if it starts with {@code --}. A name and its value may also share one argument.
 *
 * @param file the configuration file, if one is given
 * @param standardInput whether to read more configuration from standard input
 * @param directives one directive per line, one char per byte
 */
public record CommandLine(Optional<Path> file, boolean standardInput, String directives) {

  public static CommandLine parse(List<String> arguments) {
    Optional<Path> file = Optional.empty();
    boolean standardInput = false;
    StringBuilder lines = new StringBuilder();
    boolean nameMayFollow = true;
    int last = arguments.size() - 1;
    for (int i = 0; i <= last; i++) {
      String argument = arguments.get(i);
      if (i == 0 && !argument.startsWith("-")) {
        file = Optional.of(Path.of(argument));
      } else if (argument.equals("-") && (i == 0 || i == last)) {
        standardInput = true;
      } else if (argument.startsWith("--") && nameMayFollow) {
        String bytes = ByteStrings.encode(argument.substring(2));
        boolean nameOnly =
            ConfigTokenizer.split(bytes).map(words -> words.size() == 1).orElse(false);
        lines.append('\n').append(bytes).append(' ');
        nameMayFollow = !nameOnly;
        if (nameOnly && isSaveWithoutValue(arguments, i)) {
          lines.append("\"\"");
          nameMayFollow = true;
        }
      } else {
        lines.append(ConfigTokenizer.quoteIfNeeded(ByteStrings.encode(argument))).append(' ');
        nameMayFollow = true;
      }
    }
    return new CommandLine(file, standardInput, lines.toString());
  }

  /**
   * All lines in the order of their precedence, lowest first.
   *
   * @param stdin read to its end if {@link #standardInput}
   */
  public List<ConfigLine> read(InputStream stdin) throws ConfigException {
    List<ConfigLine> lines = new ArrayList<>();
    if (file.isPresent()) {
      lines.addAll(ConfigReader.readFile(file.get()));
    }
    if (standardInput) {
      try {
        String text = new String(stdin.readAllBytes(), StandardCharsets.ISO_8859_1);
        lines.addAll(ConfigReader.readText("stdin", text));
      } catch (IOException e) {
        throw new ConfigException("can't read the configuration from stdin: " + e.getMessage());
      }
    }
    lines.addAll(ConfigReader.readText("command line", directives));
    return lines;
  }

  /** Detects a {@code --save} without a value, which disables snapshots. */
  private static boolean isSaveWithoutValue(List<String> arguments, int index) {
    return arguments.get(index).equalsIgnoreCase("--save")
        && (index == arguments.size() - 1 || arguments.get(index + 1).startsWith("--"));
  }
}
