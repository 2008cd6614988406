package io.vedette.lua.runtime;

/** A Lua coroutine: a value of type {@code thread}. */
public final class Coroutine {
  /** The results of {@code coroutine.status}. */
  public enum Status {
    SUSPENDED("suspended"),
    RUNNING("running"),
    NORMAL("normal"),
    DEAD("dead");

    private final String text;

    Status(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  private static final Fiber.Scope SCOPE = new Fiber.Scope("lua-coroutine");

  private final ResourceMeter meter;
  private final Fiber fiber;
  private Status status = Status.SUSPENDED;

  /** The values passed by a resume, a yield or the final return. */
  private Object[] passed;

  private Throwable failure;

  /** The meter's nested call depth while this coroutine runs. */
  private int nestedCalls;

  /** The stack usage to restore on resume. */
  private int stackBytes;

  public Coroutine(LuaFunction function, ResourceMeter meter) {
    this.meter = meter;
    this.fiber = new Fiber(SCOPE, () -> run(function));
  }

  private void run(LuaFunction function) {
    meter.bindToCurrentThread();
    try {
      passed = LuaFunction.all(function.call(passed));
    } catch (StackOverflowError _) {
      failure = new LuaError(LuaString.of("stack overflow"));
    } catch (RuntimeException | Error e) {
      failure = e;
    }
  }

  public Status status() {
    return status;
  }

  /** Runs the coroutine until it yields or returns, and rethrows its error. */
  public Object[] resume(Object[] arguments) {
    if (status != Status.SUSPENDED) {
      throw new LuaError(LuaString.of("cannot resume " + status.text + " coroutine"));
    }
    Coroutine outer = meter.coroutine();
    long before = meter.beginResumed();
    nestedCalls = meter.nestedCalls();
    meter.setCoroutine(this, stackBytes);
    if (outer != null) {
      outer.status = Status.NORMAL;
    }
    status = Status.RUNNING;
    passed = arguments;
    fiber.run();
    if (fiber.needsExplicitEnd()) {
      meter.leaves(fiber);
    }
    stackBytes = meter.stackBytesSince(before);
    status = fiber.isDone() ? Status.DEAD : Status.SUSPENDED;
    if (outer != null) {
      outer.status = Status.RUNNING;
    }
    meter.setCoroutine(outer, 0);
    meter.endNested(before);
    Throwable failed = failure;
    failure = null;
    if (failed instanceof Error error) {
      throw error;
    }
    if (failed != null) {
      throw (RuntimeException) failed;
    }
    return passed;
  }

  /** Suspends the running coroutine and returns the arguments of the next resume. */
  public static Object[] yield(ResourceMeter meter, Object[] values) {
    Coroutine running = meter.coroutine();
    if (running == null || meter.nestedCalls() > running.nestedCalls) {
      throw OperatorErrors.text("attempt to yield across metamethod/C-call boundary");
    }
    running.passed = values;
    SCOPE.pause();
    return running.passed;
  }
}
