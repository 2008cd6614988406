package io.vedette.tests.differential;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A table of commands and expected replies, one per line: {@code COMMAND => reply}.
 *
 * <ul>
 *   <li>{@code lua CODE} means {@code EVAL CODE 0}, and {@code fn CODE} loads CODE as the library
 *       {@code t}.
 *   <li>An argument in backquotes is literal, one in double quotes may contain escapes, and {@code
 *       ⏎} is a newline.
 *   <li>The prefix {@code @b} selects a connection; {@code @b>} only sends, and {@code @b<} only
 *       reads.
 *   <li>In a reply, {@code ...} matches any text and {@code SHA} matches a digest.
 *   <li>{@code =>own} marks a reply in which Vedette differs from Redis on purpose.
 *   <li>{@code ==} starts a new, independent case.
 * </ul>
 */
record AnswerTable(List<Step> steps) {
  private static final Pattern LINE =
      Pattern.compile("(?:@(\\w)([<>]?) ?)?(.*?)(?: =>(own)? (.*))?");
  private static final Pattern WORD =
      Pattern.compile("`([^`]*)`|\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S+)");

  /**
   * One line.
   *
   * @param command null if only a reply is read
   * @param expected null if no reply is read, or any will do
   * @param isOwn whether only Vedette gives this reply
   */
  record Step(
      int line,
      String text,
      String connection,
      byte[][] command,
      boolean reads,
      String expected,
      boolean isOwn) {

    /** Returns whether the line starts a new, independent case. */
    boolean isFresh() {
      return command == null && !reads;
    }

    boolean agrees(String reply) {
      if (expected == null || expected.equals(reply)) {
        return true;
      }
      String[] parts = expected.split("\\.\\.\\.", -1);
      StringBuilder pattern = new StringBuilder(Pattern.quote(parts[0]));
      for (int i = 1; i < parts.length; i++) {
        pattern.append(".*").append(Pattern.quote(parts[i]));
      }
      try {
        return parts.length > 1 && reply.matches(pattern.toString());
      } catch (PatternSyntaxException e) {
        throw new IllegalArgumentException("line " + line, e);
      }
    }
  }

  static AnswerTable read(String resource) throws IOException {
    List<Step> steps = new ArrayList<>();
    try (InputStream in = AnswerTable.class.getResourceAsStream(resource)) {
      List<String> lines = new String(in.readAllBytes(), UTF_8).lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i);
        if (!line.isBlank() && !line.startsWith("#")) {
          steps.add(step(i + 1, line));
        }
      }
    }
    return new AnswerTable(steps);
  }

  private static Step step(int number, String line) {
    if (line.startsWith("==")) {
      return new Step(number, line, "a", null, false, null, false);
    }
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IllegalArgumentException("line " + number + ": " + line);
    }
    String connection = parts.group(1) == null ? "a" : parts.group(1);
    boolean reads = !">".equals(parts.group(2));
    byte[][] command = "<".equals(parts.group(2)) ? null : command(parts.group(3));
    boolean isOwn = parts.group(4) != null;
    return new Step(number, line, connection, command, reads, parts.group(5), isOwn);
  }

  private static byte[][] command(String text) {
    if (text.startsWith("lua ")) {
      return new byte[][] {Draw.bytes("EVAL"), raw(text.substring(4)), Draw.bytes("0")};
    }
    if (text.startsWith("fn ")) {
      byte[] library = raw("#!lua name=t⏎" + text.substring(3));
      return new byte[][] {
        Draw.bytes("FUNCTION"), Draw.bytes("LOAD"), Draw.bytes("REPLACE"), library
      };
    }
    List<byte[]> words = new ArrayList<>();
    Matcher word = WORD.matcher(text);
    while (word.find()) {
      if (word.group(1) != null) {
        words.add(raw(word.group(1)));
      } else {
        words.add(word.group(2) == null ? raw(word.group(3)) : unescaped(word.group(2)));
      }
    }
    return words.toArray(byte[][]::new);
  }

  private static byte[] raw(String text) {
    return text.replace('⏎', '\n').getBytes(UTF_8);
  }

  private static byte[] unescaped(String text) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '\\') {
        out.writeBytes(String.valueOf(c).getBytes(ISO_8859_1));
        continue;
      }
      c = text.charAt(++i);
      switch (c) {
        case 'n' -> out.write('\n');
        case 'r' -> out.write('\r');
        case 'x' -> {
          out.write(Integer.parseInt(text.substring(i + 1, i + 3), 16));
          i += 2;
        }
        default -> out.write(c);
      }
    }
    return out.toByteArray();
  }
}
