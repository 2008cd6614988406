package io.vedette.tests.differential;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a command table: {@code [@client[&|?]] [~rule] word...}.
 *
 * <p>{@code @2& BLPOP k 0} sends on client 2, and {@code @2?} reads the reply later. A quoted
 * argument may contain spaces and escapes such as {@code \\x00}; {@code x**100} repeats x 100
 * times. A line {@code = reply} gives Vedette's reply to the previous command where it differs on
 * purpose.
 *
 * @param expected that reply, or null
 */
record TableLine(
    int number,
    String client,
    boolean sends,
    boolean reads,
    TableRule rule,
    String text,
    byte[][] words,
    String expected) {
  static final String FIRST_CLIENT = "1";

  private static final Pattern LINE =
      Pattern.compile("(?:@(\\w+)([&?]?) ?)?(?:~(\\w+|(?:until)?/.*?[^\\\\]/) )?(.*)");
  private static final Pattern REPEATED = Pattern.compile("(.*)\\*\\*(\\d+)", Pattern.DOTALL);
  private static final String EXPECTED = "= ";

  static List<TableLine> read(String resource) throws IOException {
    try (InputStream in = TableLine.class.getResourceAsStream(resource)) {
      List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      List<TableLine> commands = new ArrayList<>();
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i);
        if (line.isBlank() || line.startsWith("#") || line.startsWith(EXPECTED)) {
          continue;
        }
        boolean isTold = i + 1 < lines.size() && lines.get(i + 1).startsWith(EXPECTED);
        String expected = isTold ? lines.get(i + 1).substring(EXPECTED.length()) : null;
        commands.add(parse(i + 1, line, expected));
      }
      return commands;
    }
  }

  private static TableLine parse(int number, String line, String expected) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("line " + number + ": " + line);
    }
    String client = parts.group(1) == null ? FIRST_CLIENT : parts.group(1);
    String way = parts.group(2) == null ? "" : parts.group(2);
    byte[][] words = words(parts.group(4));
    // A line that only reads a reply has no command.
    String command = words.length == 0 ? "" : new String(words[0], StandardCharsets.ISO_8859_1);
    TableRule rule =
        parts.group(3) == null ? TableRule.of(command) : TableRule.parse(parts.group(3));
    return new TableLine(
        number, client, !way.equals("?"), !way.equals("&"), rule, line, words, expected);
  }

  private static byte[][] words(String text) {
    List<byte[]> words = new ArrayList<>();
    int at = 0;
    while (at < text.length()) {
      if (text.charAt(at) == ' ') {
        at++;
        continue;
      }
      ByteArrayOutputStream word = new ByteArrayOutputStream();
      boolean quoted = text.charAt(at) == '"';
      at += quoted ? 1 : 0;
      while (at < text.length() && text.charAt(at) != (quoted ? '"' : ' ')) {
        at +=
            quoted && text.charAt(at) == '\\' ? escaped(text, at + 1, word) : plain(text, at, word);
      }
      at += quoted ? 1 : 0;
      words.add(repeated(word.toString(StandardCharsets.ISO_8859_1)));
    }
    return words.toArray(byte[][]::new);
  }

  private static int plain(String text, int at, ByteArrayOutputStream word) {
    word.write(text.charAt(at));
    return 1;
  }

  /** Decodes an escape sequence and returns its length, including the backslash. */
  private static int escaped(String text, int at, ByteArrayOutputStream word) {
    switch (text.charAt(at)) {
      case 'x' -> {
        word.write(Integer.parseInt(text, at + 1, at + 3, 16));
        return 4;
      }
      case 'n' -> word.write('\n');
      case 'r' -> word.write('\r');
      default -> word.write(text.charAt(at));
    }
    return 2;
  }

  private static byte[] repeated(String word) {
    Matcher parts = REPEATED.matcher(word);
    return (parts.matches() ? parts.group(1).repeat(Integer.parseInt(parts.group(2))) : word)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public String toString() {
    return "line " + number + ": " + text;
  }
}
