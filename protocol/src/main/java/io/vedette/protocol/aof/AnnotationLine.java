package io.vedette.protocol.aof;

/** Finds the end of an AOF annotation line before it is parsed. */
final class AnnotationLine {
  /** The end of the line has not arrived yet. */
  static final int INCOMPLETE = 0;

  /** The line exceeds the maximum length of an annotation. */
  static final int ENDLESS = -1;

  /** The length of the prefix that identifies the annotation type. */
  static final int WORD_BYTES = 4;

  private static final int MAX_TIMESTAMP_BYTES = 32;

  private AnnotationLine() {}

  /** Whether the line is a history or checksum annotation. */
  static boolean isVedetteFormat(byte[] bytes, int at) {
    return begins(bytes, at, "#VH:") || begins(bytes, at, "#VC:");
  }

  /** Whether the prefix occurs at {@code at}. The caller must check the bounds. */
  static boolean begins(byte[] bytes, int at, String word) {
    for (int i = 0; i < word.length(); i++) {
      if (bytes[at + i] != word.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the line's length including its terminator, {@link #INCOMPLETE} or {@link #ENDLESS}.
   *
   * @param isVedetteFile whether Vedette wrote the file, so that only timestamps vary in length
   */
  static int length(byte[] bytes, int at, int limit, boolean isVedetteFile) {
    if (limit - at < WORD_BYTES) {
      return INCOMPLETE;
    }
    if (isVedetteFormat(bytes, at)) {
      boolean checksum = bytes[at + 2] == 'C';
      int length = checksum ? AofAnnotation.CHECKSUM_BYTES : AofAnnotation.HISTORY_BYTES;
      return limit - at < length ? INCOMPLETE : length;
    }
    int maximum = isVedetteFile ? MAX_TIMESTAMP_BYTES : AofAnnotation.MAX_BYTES;
    for (int i = at; i < limit && i - at < maximum; i++) {
      if (bytes[i] == '\n') {
        return i + 1 - at;
      }
    }
    return limit - at < maximum ? INCOMPLETE : ENDLESS;
  }
}
