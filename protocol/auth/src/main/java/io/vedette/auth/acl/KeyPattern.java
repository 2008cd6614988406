package io.vedette.auth.acl;

import io.vedette.runtime.glob.Glob;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * An ACL key pattern and the access that it grants.
 *
 * @param access {@link KeyAccess#READ}, {@link KeyAccess#WRITE} or both
 * @param prefixLength the length of the prefix if the pattern is a literal prefix followed by a
 *     star (the common case); otherwise -1
 */
record KeyPattern(String pattern, byte[] bytes, int access, int prefixLength) {
  static KeyPattern of(String pattern, int access) {
    byte[] bytes = pattern.getBytes(StandardCharsets.ISO_8859_1);
    int prefixLength = bytes.length - 1;
    boolean isPrefix = pattern.endsWith("*") && !Glob.isPattern(bytes, 0, prefixLength);
    return new KeyPattern(pattern, bytes, access, isPrefix ? prefixLength : -1);
  }

  /** Whether the pattern grants this access to the key. */
  boolean allows(int use, byte[] data, int offset, int length) {
    if ((access & use) != use) {
      return false;
    }
    if (prefixLength >= 0) {
      return length >= prefixLength
          && Arrays.equals(bytes, 0, prefixLength, data, offset, offset + prefixLength);
    }
    return Glob.matches(bytes, 0, bytes.length, data, offset, length, false);
  }

  /** Returns the pattern as an ACL rule. */
  String rule() {
    return switch (access) {
      case KeyAccess.READ -> "%R~" + pattern;
      case KeyAccess.WRITE -> "%W~" + pattern;
      default -> "~" + pattern;
    };
  }
}
