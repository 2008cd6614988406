package io.vedette.protocol.aof;

/**
 * Finds the end of a RESP command incrementally. It ignores the content, except to recognize MULTI
 * and EXEC, and needs only the current length line in memory.
 */
final class CommandSkipper {
  /** The result of a call to {@link CommandSkipper#skip}. */
  enum Step {
    COMPLETE,
    MORE,
    MALFORMED
  }

  /** Whether a command starts or ends a transaction. */
  enum Kind {
    OTHER,
    MULTI,
    EXEC
  }

  private static final int MAX_ARGUMENTS = Integer.MAX_VALUE;

  private static final int MAX_NAME_BYTES = "MULTI".length();

  /** The longest length line has 13 bytes, unless its number has leading zeros. */
  private static final int MAX_DIGITS = 127;

  private int next;
  private int argumentsLeft;

  /** The bytes of the current argument that were not skipped yet; -1 before its length line. */
  private int bytesLeft = -1;

  private boolean nameNext;
  private Kind kind = Kind.OTHER;
  private String problem;

  /** The count or length in the last parsed header. */
  private int announced;

  private int headerEnd;

  /** Returns the index of the first byte that the last call has not skipped. */
  int next() {
    return next;
  }

  Kind kind() {
    return kind;
  }

  String problem() {
    return problem;
  }

  /** Skips the available bytes of the current command, or else of the next one. */
  Step skip(byte[] bytes, int from, int limit) {
    next = from;
    if (argumentsLeft == 0) {
      Step step = header(bytes, next, limit, '*', MAX_ARGUMENTS);
      if (step != Step.COMPLETE) {
        return step;
      }
      if (announced < 1) {
        return malformed("empty command");
      }
      argumentsLeft = announced;
      nameNext = true;
      next = headerEnd;
    }
    while (argumentsLeft > 0) {
      if (bytesLeft < 0) {
        Step step = header(bytes, next, limit, '$', AofScanner.MAX_ARGUMENT_BYTES);
        if (step != Step.COMPLETE) {
          return step;
        }
        if (nameNext) {
          if (announced <= MAX_NAME_BYTES && limit - headerEnd < announced) {
            return Step.MORE;
          }
          nameNext = false;
          kind = kindOf(bytes, headerEnd, announced);
        }
        bytesLeft = announced;
        next = headerEnd;
      }
      int skipped = Math.min(bytesLeft, limit - next);
      bytesLeft -= skipped;
      next += skipped;
      if (limit - next < 2) {
        return Step.MORE;
      }
      if (bytes[next] != '\r' || bytes[next + 1] != '\n') {
        return malformed("argument is not terminated by CRLF");
      }
      next += 2;
      bytesLeft = -1;
      argumentsLeft--;
    }
    return Step.COMPLETE;
  }

  /** Whether a part of a command has been skipped. */
  boolean isInCommand() {
    return argumentsLeft > 0;
  }

  /** Reads {@code <prefix><number>\r\n} at {@code at}. */
  private Step header(byte[] bytes, int at, int limit, char prefix, int maximum) {
    int i = at;
    if (i == limit) {
      return Step.MORE;
    }
    if (bytes[i] != prefix) {
      return malformed("'" + prefix + "' is missing");
    }
    i++;
    long number = 0;
    int digits = 0;
    while (i < limit) {
      int digit = bytes[i] - '0';
      if (digit < 0 || digit > 9) {
        break;
      }
      number = number * 10 + digit;
      digits++;
      i++;
      if (number > maximum || digits > MAX_DIGITS) {
        return malformed("length exceeds the limit of " + maximum);
      }
    }
    if (i == limit) {
      return Step.MORE;
    }
    if (bytes[i] != '\r' || digits == 0) {
      return malformed("length is not a valid number");
    }
    if (i + 1 == limit) {
      return Step.MORE;
    }
    if (bytes[i + 1] != '\n') {
      return malformed("length is not a valid number");
    }
    announced = (int) number;
    headerEnd = i + 2;
    return Step.COMPLETE;
  }

  private Step malformed(String what) {
    problem = what;
    return Step.MALFORMED;
  }

  private static Kind kindOf(byte[] bytes, int at, int length) {
    if (length == 4 && isName(bytes, at, "exec")) {
      return Kind.EXEC;
    }
    return length == 5 && isName(bytes, at, "multi") ? Kind.MULTI : Kind.OTHER;
  }

  private static boolean isName(byte[] bytes, int at, String lowerCase) {
    for (int i = 0; i < lowerCase.length(); i++) {
      if ((bytes[at + i] | 0x20) != lowerCase.charAt(i)) {
        return false;
      }
    }
    return true;
  }
}
