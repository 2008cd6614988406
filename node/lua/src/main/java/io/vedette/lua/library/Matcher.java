package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.ResourceMeter;
import java.util.Arrays;

/** Matches one Lua pattern against one string. Positions are indexes; -1 means no match. */
final class Matcher {
  private static final int MAX_CAPTURES = 32;
  private static final int UNFINISHED = -1;
  private static final int POSITION = -2;
  private static final int MAX_LEVELS = 200;
  private static final int STEPS_PER_BATCH = 1000;
  private static final String SPECIAL = "^$%.[()";
  private static final String OPTIONAL = "*?-";

  private final byte[] text;
  private final byte[] pattern;

  /** The end of the pattern. As in C Lua, a pattern ends at its first zero byte. */
  private final int patternEnd;

  private final int firstByte;
  private final int[] starts = new int[MAX_CAPTURES];
  private final int[] lengths = new int[MAX_CAPTURES];
  private int captures;
  private int levels;
  private int steps;

  Matcher(LuaString text, LuaString pattern) {
    this.text = text.bytes();
    this.pattern = pattern.bytes();
    int end = 0;
    while (end < this.pattern.length && this.pattern[end] != 0) {
      end++;
    }
    patternEnd = end;
    firstByte = firstByte();
  }

  /** Returns the next position at which the pattern's first byte can match. */
  int candidate(int from) {
    if (firstByte < 0) {
      return from;
    }
    int at = from;
    while (at < text.length && text[at] != (byte) firstByte) {
      at++;
    }
    return at;
  }

  /** Returns the byte that every match starts with; -1 if it varies. */
  private int firstByte() {
    if (patternEnd == 0 || SPECIAL.indexOf(pattern[0]) >= 0) {
      return -1;
    }
    return patternEnd > 1 && OPTIONAL.indexOf(pattern[1]) >= 0 ? -1 : pattern[0] & 0xff;
  }

  /** Matches from the given text and pattern positions, and returns the end of the match. */
  int match(int at, int patternAt) {
    captures = 0;
    levels = 0;
    return run(at, patternAt);
  }

  private int run(int from, int patternFrom) {
    if (++levels > MAX_LEVELS) {
      throw LuaError.here("pattern too complex");
    }
    int end = go(from, patternFrom);
    levels--;
    return end;
  }

  private int go(int from, int patternFrom) {
    int s = from;
    int p = patternFrom;
    while (p < patternEnd) {
      countStep();
      int next = p + 1 < patternEnd ? pattern[p + 1] : 0;
      switch (pattern[p]) {
        case '(' -> {
          return next == ')' ? open(s, p + 2, POSITION) : open(s, p + 1, UNFINISHED);
        }
        case ')' -> {
          return close(s, p + 1);
        }
        case '$' -> {
          if (p + 1 == patternEnd) {
            return s == text.length ? s : -1;
          }
        }
        case '%' -> {
          if (next == 'b') {
            s = balanced(s, p + 2);
            p += 4;
          } else if (next == 'f') {
            p = frontier(s, p + 2);
            s = p < 0 ? -1 : s;
          } else if (next >= '0' && next <= '9') {
            s = repeated(s, next);
            p += 2;
          } else {
            break;
          }
          if (s < 0) {
            return -1;
          }
          continue;
        }
        default -> {}
      }
      int end = classEnd(p);
      int repeat = end < patternEnd ? pattern[end] : 0;
      switch (repeat) {
        case '?' -> {
          if (single(s, p, end)) {
            int matched = run(s + 1, end + 1);
            if (matched >= 0) {
              return matched;
            }
          }
          p = end + 1;
        }
        case '*' -> {
          return longest(s, p, end);
        }
        case '+' -> {
          return single(s, p, end) ? longest(s + 1, p, end) : -1;
        }
        case '-' -> {
          return shortest(s, p, end);
        }
        default -> {
          if (!single(s, p, end)) {
            return -1;
          }
          s++;
          p = end;
        }
      }
    }
    return s;
  }

  /** Counts one step toward the script's limits, because matching can take as long as any loop. */
  private void countStep() {
    if (++steps == STEPS_PER_BATCH) {
      steps = 0;
      ResourceMeter running = ResourceMeter.running();
      if (running != null) {
        running.spend(STEPS_PER_BATCH);
      }
    }
  }

  private int longest(int from, int p, int end) {
    int count = 0;
    while (single(from + count, p, end)) {
      count++;
    }
    for (; count >= 0; count--) {
      countStep();
      int matched = run(from + count, end + 1);
      if (matched >= 0) {
        return matched;
      }
    }
    return -1;
  }

  private int shortest(int from, int p, int end) {
    for (int s = from; ; s++) {
      int matched = run(s, end + 1);
      if (matched >= 0) {
        return matched;
      }
      if (!single(s, p, end)) {
        return -1;
      }
    }
  }

  private int open(int s, int p, int kind) {
    if (captures >= MAX_CAPTURES) {
      throw LuaError.here("too many captures");
    }
    starts[captures] = s;
    lengths[captures] = kind;
    captures++;
    int matched = run(s, p);
    if (matched < 0) {
      captures--;
    }
    return matched;
  }

  private int close(int s, int p) {
    int capture = captures - 1;
    while (capture >= 0 && lengths[capture] != UNFINISHED) {
      capture--;
    }
    if (capture < 0) {
      throw LuaError.here("invalid pattern capture");
    }
    lengths[capture] = s - starts[capture];
    int matched = run(s, p);
    if (matched < 0) {
      lengths[capture] = UNFINISHED;
    }
    return matched;
  }

  private int balanced(int s, int p) {
    if (p + 1 >= patternEnd) {
      throw LuaError.here("unbalanced pattern");
    }
    if (s >= text.length || text[s] != pattern[p]) {
      return -1;
    }
    int depth = 1;
    for (int at = s + 1; at < text.length; at++) {
      if (text[at] == pattern[p + 1]) {
        if (--depth == 0) {
          return at + 1;
        }
      } else if (text[at] == pattern[p]) {
        depth++;
      }
    }
    return -1;
  }

  /** Matches a {@code %f} frontier. Returns the next pattern position, or -1. */
  private int frontier(int s, int p) {
    if (p >= patternEnd || pattern[p] != '[') {
      throw LuaError.here("missing '[' after '%f' in pattern");
    }
    int end = classEnd(p);
    int before = s == 0 ? 0 : text[s - 1] & 0xff;
    int here = s == text.length ? 0 : text[s] & 0xff;
    return !inSet(before, p, end - 1) && inSet(here, p, end - 1) ? end : -1;
  }

  private int repeated(int s, int digit) {
    int capture = digit - '1';
    if (capture < 0 || capture >= captures || lengths[capture] == UNFINISHED) {
      throw LuaError.here("invalid capture index");
    }
    int length = lengths[capture];
    if (length < 0 || text.length - s < length) {
      return -1;
    }
    for (int i = 0; i < length; i++) {
      if (text[starts[capture] + i] != text[s + i]) {
        return -1;
      }
    }
    return s + length;
  }

  private int classEnd(int p) {
    int at = p + 1;
    if (pattern[p] == '%') {
      if (at >= patternEnd) {
        throw LuaError.here("malformed pattern (ends with '%')");
      }
      return at + 1;
    }
    if (pattern[p] != '[') {
      return at;
    }
    if (at < patternEnd && pattern[at] == '^') {
      at++;
    }
    do {
      if (at >= patternEnd) {
        throw LuaError.here("malformed pattern (missing ']')");
      }
      if (pattern[at++] == '%' && at < patternEnd) {
        at++;
      }
    } while (at >= patternEnd || pattern[at] != ']');
    return at + 1;
  }

  private boolean single(int s, int p, int end) {
    if (s >= text.length) {
      return false;
    }
    int c = text[s] & 0xff;
    return switch (pattern[p]) {
      case '.' -> true;
      case '%' -> inClass(c, pattern[p + 1] & 0xff);
      case '[' -> inSet(c, p, end - 1);
      default -> (pattern[p] & 0xff) == c;
    };
  }

  /** Whether a set has a character; the set ends before the bracket at {@code last}. */
  private boolean inSet(int c, int set, int last) {
    int p = set + 1;
    boolean found = true;
    if (pattern[p] == '^') {
      found = false;
      p++;
    }
    for (; p < last; p++) {
      int from = pattern[p] & 0xff;
      if (from == '%') {
        p++;
        if (inClass(c, pattern[p] & 0xff)) {
          return found;
        }
      } else if (pattern[p + 1] == '-' && p + 2 < last) {
        p += 2;
        if (from <= c && c <= (pattern[p] & 0xff)) {
          return found;
        }
      } else if (from == c) {
        return found;
      }
    }
    return !found;
  }

  private static boolean inClass(int c, int name) {
    boolean in;
    switch (name | 0x20) {
      case 'a' -> in = isLetter(c);
      case 'c' -> in = c < 32 || c == 127;
      case 'd' -> in = isDigit(c);
      case 'l' -> in = c >= 'a' && c <= 'z';
      case 'p' -> in = c > 32 && c < 127 && !isLetter(c) && !isDigit(c);
      case 's' -> in = c == ' ' || c >= 9 && c <= 13;
      case 'u' -> in = c >= 'A' && c <= 'Z';
      case 'w' -> in = isLetter(c) || isDigit(c);
      case 'x' -> in = isDigit(c) || (c | 0x20) >= 'a' && (c | 0x20) <= 'f';
      case 'z' -> in = c == 0;
      default -> {
        return name == c;
      }
    }
    if (!isLetter(name)) {
      return name == c;
    }
    return in == ((name & 0x20) != 0);
  }

  private static boolean isLetter(int c) {
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z' && c < 128;
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  LuaString whole(int from, int to) {
    return LuaString.copyOf(text, from, to);
  }

  /** Returns a capture of the last match, or the whole match if there are no captures. */
  Object capture(int index, int from, int to) {
    if (index >= captures) {
      if (index > 0) {
        throw LuaError.here("invalid capture index");
      }
      return LuaString.copyOf(text, from, to);
    }
    int start = starts[index];
    return switch (lengths[index]) {
      case UNFINISHED -> throw LuaError.here("unfinished capture");
      case POSITION -> start + 1.0;
      default -> LuaString.copyOf(text, start, start + lengths[index]);
    };
  }

  /**
   * Returns {@code before} followed by all captures, or the whole match if there is neither a
   * prefix nor a capture.
   */
  Object[] captures(int from, int to, Object... before) {
    int count = captures == 0 && before.length == 0 ? 1 : captures;
    Object[] all = Arrays.copyOf(before, before.length + count);
    for (int i = 0; i < count; i++) {
      all[before.length + i] = capture(i, from, to);
    }
    return all;
  }
}
