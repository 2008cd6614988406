package io.vedette.lua.runtime;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;

/**
 * A computation that can be suspended and resumed. It uses the JDK's internal continuations, on
 * which virtual threads also run. These require {@code --add-exports
 * java.base/jdk.internal.vm=ALL-UNNAMED}; without that option, the slower {@link ThreadFiber} is
 * used.
 *
 * <p>The continuation is called through method handles, because the compiler does not accept that
 * option together with {@code --release}.
 */
public final class Fiber {
  private static final MethodHandle NEW_SCOPE;
  private static final MethodHandle NEW;
  private static final MethodHandle RUN;
  private static final MethodHandle IS_DONE;
  private static final MethodHandle PAUSE;

  static {
    MethodHandle newScope = null;
    MethodHandle create = null;
    MethodHandle run = null;
    MethodHandle isDone = null;
    MethodHandle pause = null;
    try {
      Lookup lookup = MethodHandles.lookup();
      Class<?> scope = Class.forName("jdk.internal.vm.ContinuationScope");
      Class<?> type = Class.forName("jdk.internal.vm.Continuation");
      newScope =
          lookup
              .findConstructor(scope, MethodType.methodType(void.class, String.class))
              .asType(MethodType.methodType(Object.class, String.class));
      create =
          lookup
              .findConstructor(type, MethodType.methodType(void.class, scope, Runnable.class))
              .asType(MethodType.methodType(Object.class, Object.class, Runnable.class));
      run =
          lookup
              .findVirtual(type, "run", MethodType.methodType(void.class))
              .asType(MethodType.methodType(void.class, Object.class));
      isDone =
          lookup
              .findVirtual(type, "isDone", MethodType.methodType(boolean.class))
              .asType(MethodType.methodType(boolean.class, Object.class));
      pause =
          lookup
              .findStatic(type, "yield", MethodType.methodType(boolean.class, scope))
              .asType(MethodType.methodType(boolean.class, Object.class));
    } catch (ReflectiveOperationException _) {
      // The JVM was started without the required --add-exports option.
      pause = null;
    }
    NEW_SCOPE = newScope;
    NEW = create;
    RUN = run;
    IS_DONE = isDone;
    PAUSE = pause;
  }

  /** Returns whether a fiber runs on its caller's thread, and not on a thread of its own. */
  public static boolean hasContinuations() {
    return PAUSE != null;
  }

  /**
   * A continuation scope. {@link #pause} suspends the scope's innermost fiber and all fibers nested
   * in it.
   */
  public static final class Scope {
    private final Object scope;

    public Scope(String name) {
      try {
        scope = hasContinuations() ? (Object) NEW_SCOPE.invokeExact(name) : null;
      } catch (Throwable e) {
        throw unchecked(e);
      }
    }

    public void pause() {
      if (!hasContinuations()) {
        ThreadFiber.pause(this);
        return;
      }
      try {
        boolean _ = (boolean) PAUSE.invokeExact(scope);
      } catch (Throwable e) {
        throw unchecked(e);
      }
    }
  }

  private final Object continuation;

  /** Null if continuations are available. */
  private final ThreadFiber threadFiber;

  public Fiber(Scope scope, Runnable body) {
    threadFiber = hasContinuations() ? null : new ThreadFiber(scope, body);
    if (threadFiber != null) {
      continuation = null;
      return;
    }
    try {
      continuation = (Object) NEW.invokeExact(scope.scope, body);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  /** Runs the fiber on this thread until it pauses or ends. */
  public void run() {
    if (threadFiber != null) {
      threadFiber.run();
      return;
    }
    try {
      RUN.invokeExact(continuation);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  public boolean isDone() {
    if (threadFiber != null) {
      return threadFiber.isDone();
    }
    try {
      return (boolean) IS_DONE.invokeExact(continuation);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  /** Returns whether the fiber leaks a thread unless it completes or is {@linkplain #end ended}. */
  boolean needsExplicitEnd() {
    return threadFiber != null && !threadFiber.isDone();
  }

  /** Aborts the suspended fiber. */
  void end() {
    threadFiber.end();
  }

  private static RuntimeException unchecked(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof RuntimeException exception
        ? exception
        : new IllegalStateException(thrown);
  }
}
