package io.vedette.protocol.slot;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Keeps the keys with a common prefix in one slot. {@code rq:} makes one group of all keys that
 * start with it. {@code bull:*} makes one group for each segment up to the next colon.
 */
final class PlacementRule {

  static final int NO_MATCH = -1;

  private static final int MAX_BYTES = 200;

  /** Glob characters, the braces of a hash tag, and the separators and quotes of lists. */
  private static final String RESERVED_CHARACTERS = "*?[]\\{},\"'";

  private final byte[] prefix;
  private final boolean includesSegment;

  /**
   * @throws IllegalArgumentException if the rule is malformed
   */
  PlacementRule(String text) {
    includesSegment = text.endsWith("*");
    String literal = includesSegment ? text.substring(0, text.length() - 1) : text;
    prefix = literal.getBytes(StandardCharsets.UTF_8);
    if (prefix.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "a placement rule can have at most " + MAX_BYTES + " bytes");
    }
    if (!literal.codePoints().allMatch(PlacementRule::isVisible)) {
      throw new IllegalArgumentException(
          "a placement rule must be UTF-8 text without spaces or control characters");
    }
    if (literal.isEmpty() || literal.chars().anyMatch(c -> RESERVED_CHARACTERS.indexOf(c) >= 0)) {
      throw new IllegalArgumentException(
          "invalid placement rule '"
              + text
              + "': use a prefix such as 'rq:', or a prefix and a final * such as 'bull:*'. The"
              + " prefix cannot contain any of "
              + RESERVED_CHARACTERS
              + (text.contains(",") ? "; give each rule separately" : ""));
    }
  }

  private static boolean isVisible(int codePoint) {
    int replacementCharacter = 0xFFFD;
    return !Character.isISOControl(codePoint)
        && !Character.isSpaceChar(codePoint)
        && codePoint != replacementCharacter;
  }

  /** Returns the end of the part of a name that identifies its group, or {@link #NO_MATCH}. */
  int match(byte[] name, int from, int to) {
    if (to - from < prefix.length
        || name[from] != prefix[0]
        || !Arrays.equals(prefix, 0, prefix.length, name, from, from + prefix.length)) {
      return NO_MATCH;
    }
    int end = from + prefix.length;
    return includesSegment ? Slots.indexOf(':', name, end, to) : end;
  }

  /** Whether a name can match both rules. */
  boolean overlaps(PlacementRule other) {
    int length = Math.min(prefix.length, other.prefix.length);
    return Arrays.equals(prefix, 0, length, other.prefix, 0, length);
  }
}
