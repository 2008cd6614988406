package io.vedette.node.engine.dispatch;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * A coroutine: a task that can pause and later resume on the same thread. It uses the JVM's
 * internal continuations, which require {@code --add-exports
 * java.base/jdk.internal.vm=ALL-UNNAMED}. Without that option, tasks never pause.
 */
public final class PausableTask {
  private static final String PACKAGE = "jdk.internal.vm.";
  private static final Object SCOPE;
  private static final MethodHandle NEW;
  private static final MethodHandle RUN;
  private static final MethodHandle IS_DONE;
  private static final MethodHandle YIELD;

  static {
    Object scope = null;
    MethodHandle create = null;
    MethodHandle run = null;
    MethodHandle isDone = null;
    MethodHandle yield = null;
    try {
      MethodHandles.Lookup lookup = MethodHandles.lookup();
      Class<?> continuation = Class.forName(PACKAGE + "Continuation");
      Class<?> scopes = Class.forName(PACKAGE + "ContinuationScope");
      scope =
          lookup
              .findConstructor(scopes, MethodType.methodType(void.class, String.class))
              .invoke("script");
      create =
          lookup
              .findConstructor(
                  continuation, MethodType.methodType(void.class, scopes, Runnable.class))
              .asType(MethodType.methodType(Object.class, Object.class, Runnable.class));
      run = method(lookup, continuation, "run", void.class);
      isDone = method(lookup, continuation, "isDone", boolean.class);
      yield =
          lookup
              .findStatic(continuation, "yield", MethodType.methodType(boolean.class, scopes))
              .asType(MethodType.methodType(boolean.class, Object.class));
    } catch (Throwable e) {
      // The JVM was started without the required --add-exports option.
      scope = null;
    }
    SCOPE = scope;
    NEW = create;
    RUN = run;
    IS_DONE = isDone;
    YIELD = yield;
  }

  private final Runnable task;
  private Object continuation;
  private Throwable failure;

  private PausableTask(Runnable task) {
    this.task = task;
  }

  private static MethodHandle method(
      MethodHandles.Lookup lookup, Class<?> of, String name, Class<?> result)
      throws ReflectiveOperationException {
    return lookup
        .findVirtual(of, name, MethodType.methodType(result))
        .asType(MethodType.methodType(result, Object.class));
  }

  /** Runs a task. Returns null if it finished, or a handle to {@link #resume} if it paused. */
  public static PausableTask run(Runnable task) {
    if (SCOPE == null) {
      task.run();
      return null;
    }
    PausableTask pausable = new PausableTask(task);
    try {
      pausable.continuation = NEW.invokeExact(SCOPE, (Runnable) pausable::guarded);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
    return pausable.resume() ? null : pausable;
  }

  /** Exceptions must not cross the continuation boundary. */
  private void guarded() {
    try {
      task.run();
    } catch (Throwable e) {
      failure = e;
    }
  }

  /** Resumes the task and returns whether it has finished. */
  public boolean resume() {
    boolean done;
    try {
      RUN.invokeExact(continuation);
      done = (boolean) IS_DONE.invokeExact(continuation);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
    switch (failure) {
      case null -> {}
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> throw new IllegalStateException(failure);
    }
    return done;
  }

  /** Suspends the calling task until it is resumed. Does nothing if pausing is unsupported. */
  public static void pause() {
    if (SCOPE != null) {
      try {
        boolean unused = (boolean) YIELD.invokeExact(SCOPE);
      } catch (RuntimeException | Error e) {
        throw e;
      } catch (Throwable e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
