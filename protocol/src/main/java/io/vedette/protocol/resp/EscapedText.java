package io.vedette.protocol.resp;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Formats user data (one char per byte) for an operator, in a form that {@code redis-cli} accepts
 * as input. Valid UTF-8 stays text, and unprintable characters are escaped as {@code \xNN}.
 */
public final class EscapedText {
  private static final int LONG_ARGUMENT = 80;
  private static final int MANY_ARGUMENTS = 24;

  private EscapedText() {}

  /** Formats a command, truncating long arguments and long argument lists. */
  public static String command(List<String> arguments) {
    String shown =
        arguments.stream()
            .limit(MANY_ARGUMENTS)
            .map(EscapedText::shortened)
            .collect(Collectors.joining(" "));
    int more = arguments.size() - MANY_ARGUMENTS;
    return more > 0 ? shown + " … (" + more + " more)" : shown;
  }

  /** Truncates a long value and appends its full length. */
  public static String shortened(String bytes) {
    if (bytes.length() <= LONG_ARGUMENT) {
      return of(bytes);
    }
    int end = LONG_ARGUMENT;
    while (end > 0 && (bytes.charAt(end) & 0xC0) == 0x80) {
      // Do not split a UTF-8 sequence.
      end--;
    }
    return of(bytes.substring(0, end)) + "… (" + bytes.length() + " bytes)";
  }

  /** Escapes a whole value, quoting it if necessary to keep it one argument. */
  public static String of(String bytes) {
    StringBuilder shown = new StringBuilder();
    String text = utf8(bytes);
    if (text == null) {
      bytes.chars().forEach(one -> put(one < 0x80 ? one : -1, (char) one, shown));
    } else {
      text.codePoints()
          .forEach(one -> {
            if (isVisible(one)) {
              put(one, (char) 0, shown);
            } else {
              for (byte part : Character.toString(one).getBytes(StandardCharsets.UTF_8)) {
                put(-1, (char) (part & 0xFF), shown);
              }
            }
          });
    }
    boolean isWord =
        !bytes.isEmpty() && shown.indexOf("\\") < 0 && shown.chars().noneMatch(c -> c == ' ');
    return isWord && !bytes.startsWith("'") ? shown.toString() : '"' + shown.toString() + '"';
  }

  private static void put(int visible, char otherwise, StringBuilder out) {
    switch (visible) {
      case '"', '\\' -> out.append('\\').append((char) visible);
      case -1 -> out.append(String.format(Locale.ROOT, "\\x%02x", (int) otherwise));
      default -> {
        if (isVisible(visible)) {
          out.appendCodePoint(visible);
        } else {
          out.append(String.format(Locale.ROOT, "\\x%02x", visible));
        }
      }
    }
  }

  private static boolean isVisible(int character) {
    return character == ' '
        || switch (Character.getType(character)) {
          case Character.CONTROL,
              Character.FORMAT,
              Character.SURROGATE,
              Character.PRIVATE_USE,
              Character.UNASSIGNED,
              Character.LINE_SEPARATOR,
              Character.PARAGRAPH_SEPARATOR,
              Character.SPACE_SEPARATOR ->
              false;
          default -> true;
        };
  }

  /** Decodes the bytes as UTF-8; null if they are invalid. */
  public static String utf8(String bytes) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1)))
          .toString();
    } catch (CharacterCodingException _) {
      return null;
    }
  }
}
