package io.vedette.lua.runtime;

import io.vedette.lua.runtime.SourceLocation.Level;
import java.lang.StackWalker.StackFrame;

/**
 * The debug information of a compiled chunk, used in error messages: its source name and its {@link
 * Site}s. The chunk's class holds it in a static field.
 */
public final class ChunkDebugInfo {
  /** The name of the static field that holds the debug information. */
  public static final String FIELD = "NOTES";

  /** The prefix of a function body's method name, followed by the function's number. */
  public static final String FUNCTION = "f";

  private static final int MAX_NAME_LENGTH = 79;

  private static final ClassValue<ChunkDebugInfo> NOTES =
      new ClassValue<>() {
        @Override
        protected ChunkDebugInfo computeValue(Class<?> type) {
          try {
            return (ChunkDebugInfo) type.getField(FIELD).get(null);
          } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
          }
        }
      };

  private final String source;
  private final Site[][] sites;

  public ChunkDebugInfo(String source, Site[][] sites) {
    this.source = source;
    this.sites = sites;
  }

  static ChunkDebugInfo of(Class<?> chunk) {
    return NOTES.get(chunk);
  }

  Level levelAt(StackFrame frame, boolean calledLua) {
    int function = Integer.parseInt(frame.getMethodName().substring(FUNCTION.length()));
    int number = frame.toStackTraceElement().getLineNumber();
    Site site = number < 1 ? Site.NONE : sites[function][number - 1];
    return Level.of(source, site, calledLua);
  }

  /** Returns a chunk's name for messages: a file name, or the start of its source text. */
  public static String displayName(String source) {
    if (source.startsWith("=")) {
      return source.substring(1, Math.min(source.length(), MAX_NAME_LENGTH + 1));
    }
    if (source.startsWith("@")) {
      String name = source.substring(1);
      int maximum = MAX_NAME_LENGTH - 7;
      return name.length() > maximum ? "..." + name.substring(name.length() - maximum) : name;
    }
    int maximum = MAX_NAME_LENGTH - 16;
    int end = 0;
    while (end < source.length() && "\n\r\0".indexOf(source.charAt(end)) < 0) {
      end++;
    }
    String line = source.substring(0, end);
    boolean cut = end < source.length() && source.charAt(end) != 0 || line.length() > maximum;
    return "[string \""
        + (cut ? line.substring(0, Math.min(line.length(), maximum)) + "..." : line)
        + "\"]";
  }
}
