package io.vedette.protocol.aof;

/**
 * Finds the end of a RESP command incrementally. It ignores the content, except to recognize MULTI
 * and EXEC.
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

  private int done;
  private int argumentsLeft = -1;
  private boolean nameNext;
  private Kind kind = Kind.OTHER;
  private String problem;

  /** The count or length in the last parsed header. */
  private int announced;

  private int headerEnd;

  /** Returns the bytes skipped so far; after {@code MALFORMED}, the offset of the error. */
  int done() {
    return done;
  }

  Kind kind() {
    return kind;
  }

  String problem() {
    return problem;
  }

  void reset() {
    done = 0;
    argumentsLeft = -1;
    kind = Kind.OTHER;
  }

  /** Skips the available bytes of the command that begins at {@code start}. */
  Step skip(byte[] bytes, int start, int limit) {
    if (argumentsLeft < 0) {
      Step step = header(bytes, start, start, limit, '*', MAX_ARGUMENTS);
      if (step != Step.COMPLETE) {
        return step;
      }
      if (announced < 1) {
        return malformed(0, "empty command");
      }
      argumentsLeft = announced;
      nameNext = true;
      done = headerEnd - start;
    }
    while (argumentsLeft > 0) {
      int at = start + done;
      Step step = header(bytes, start, at, limit, '$', AofScanner.MAX_ARGUMENT_BYTES);
      if (step != Step.COMPLETE) {
        return step;
      }
      int end = headerEnd + announced;
      if (limit - headerEnd < announced + 2) {
        return Step.MORE;
      }
      if (bytes[end] != '\r' || bytes[end + 1] != '\n') {
        int wrong = bytes[end] == '\r' ? end + 1 : end;
        return malformed(wrong - start, "argument is not terminated by CRLF");
      }
      if (nameNext) {
        nameNext = false;
        kind = kindOf(bytes, headerEnd, announced);
      }
      done = end + 2 - start;
      argumentsLeft--;
    }
    return Step.COMPLETE;
  }

  /** Reads {@code <prefix><number>\r\n} at {@code at}. */
  private Step header(byte[] bytes, int start, int at, int limit, char prefix, int maximum) {
    int i = at;
    if (i == limit) {
      return Step.MORE;
    }
    if (bytes[i] != prefix) {
      return malformed(i - start, "'" + prefix + "' is missing");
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
      if (number > maximum) {
        return malformed(at - start, "length exceeds the limit of " + maximum);
      }
    }
    if (i == limit) {
      return Step.MORE;
    }
    if (bytes[i] != '\r' || digits == 0) {
      return malformed(i - start, "length is not a valid number");
    }
    if (i + 1 == limit) {
      return Step.MORE;
    }
    if (bytes[i + 1] != '\n') {
      return malformed(i + 1 - start, "length is not a valid number");
    }
    announced = (int) number;
    headerEnd = i + 2;
    return Step.COMPLETE;
  }

  private Step malformed(int at, String what) {
    done = at;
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
