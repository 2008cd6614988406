package io.vedette.lua.runtime;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.Set;

/**
 * A position in Lua source code. Positions are not tracked while a script runs. Instead, an error
 * walks the Java stack, where the line numbers of compiled functions are {@link Site} numbers.
 */
public record SourceLocation(String source, int line) {
  private static final SourceLocation JAVA = new SourceLocation("=[C]", -1);
  private static final StackWalker WALKER =
      StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));

  /** A level of the stack as Lua counts them: a call of a function, in Lua or in Java. */
  public record Level(SourceLocation where, Site site) {
    static final Level OF_JAVA = new Level(JAVA, Site.NONE);
    static final Level OF_TAIL_CALL = new Level(new SourceLocation("=(tail call)", -1), Site.NONE);

    /** In C Lua, a tail call of a Lua function takes the caller's place on the stack. */
    static Level of(String source, Site site, boolean calledLua) {
      return site.tailCall() && calledLua
          ? OF_TAIL_CALL
          : new Level(new SourceLocation(source, site.line()), site);
    }
  }

  /** Returns the location of the running Lua code, or of the Lua caller of a Java function. */
  public static SourceLocation nearest() {
    Level first = level(0);
    return first.where == JAVA ? level(1).where : first.where;
  }

  /** Returns the stack level at this depth, where 0 is the innermost function. */
  public static Level level(int level) {
    return WALKER.walk(frames -> find(frames.iterator(), level));
  }

  private static Level find(Iterator<StackFrame> frames, int wanted) {
    int level = 0;
    boolean inJavaCall = false;
    boolean calledLua = false;
    while (frames.hasNext()) {
      StackFrame frame = frames.next();
      Class<?> type = frame.getDeclaringClass();
      Level found = null;
      if (type == LuaFunction.class || type == Calls.CalledValue.class) {
        continue;
      }
      if (type == InterpretedFrame.class) {
        found = ResourceMeter.running().interpreted.level(calledLua);
      } else if (!LuaFunction.class.isAssignableFrom(type)) {
        inJavaCall = false;
      } else if (Closure.class.isAssignableFrom(type)) {
        inJavaCall = false;
        if (frame.getMethodName().startsWith(ChunkDebugInfo.FUNCTION)) {
          found = ChunkDebugInfo.of(type).levelAt(frame, calledLua);
          calledLua = true;
        }
      } else if (frame.getMethodName().equals("call")) {
        // One call of a Java function may pass through several of its call methods.
        found = inJavaCall ? null : Level.OF_JAVA;
        inJavaCall = true;
        calledLua = false;
      }
      if (found != null && level++ == wanted) {
        return found;
      }
    }
    return Level.OF_JAVA;
  }

  /** Returns an error prefix such as {@code user_script:1: }; empty outside Lua code. */
  public String prefix() {
    return line < 0 ? "" : ChunkDebugInfo.displayName(source) + ":" + line + ": ";
  }
}
