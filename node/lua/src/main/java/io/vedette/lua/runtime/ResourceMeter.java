package io.vedette.lua.runtime;

import java.util.HashSet;
import java.util.Set;

/**
 * Counts the steps, stack depth and memory of the scripts in one Lua environment. It enforces the
 * stack and memory limits, and calls the host at intervals so that the host can stop a long-running
 * script.
 */
public final class ResourceMeter {
  private static final int INTERVAL_STEPS = 100_000;
  private static final int LOOP_STEPS = 1_000;

  /**
   * The nesting limit for calls from non-Lua code. C Lua rejects the 200th, counting the script.
   */
  private static final int MAX_NESTED_CALLS = 198;

  private static final ThreadLocal<ResourceMeter> RUNNING = new ThreadLocal<>();

  private final LuaHost host;
  private final int stackLimitBytes;

  private final LuaTable stringMetatable;
  private ScriptMemoryLimit memory;
  private int steps = INTERVAL_STEPS;
  private int stackBytes;
  private int nestedCalls;
  private Coroutine coroutine;

  /** Null unless the running script is interpreted. */
  InterpretedFrame interpreted;

  /** Suspended fibers that must be aborted when the script ends. */
  private Set<Fiber> left = new HashSet<>();

  public ResourceMeter(LuaHost host, LuaTable stringMetatable) {
    this.host = host;
    this.stackLimitBytes = host.stackLimitBytes();
    this.memory = new ScriptMemoryLimit(host);
    this.stringMetatable = stringMetatable;
  }

  /** Returns the meter of the script on this thread, or null. */
  public static ResourceMeter running() {
    return RUNNING.get();
  }

  /** Starts a call from the host. Pass the result to {@link #end}. */
  public ResourceMeter start() {
    ResourceMeter before = RUNNING.get();
    if (before != this) {
      RUNNING.set(this);
      memory.start();
      stackBytes = before == null ? 0 : before.stackBytes;
      nestedCalls = 0;
      coroutine = null;
    }
    return before;
  }

  public void end(ResourceMeter before) {
    if (before != this) {
      RUNNING.set(before);
      if (!left.isEmpty()) {
        left.forEach(Fiber::end);
        left.clear();
      }
    }
  }

  /** Sets the running script aside, and returns the action that makes it the running one again. */
  public Runnable suspend() {
    int savedStackBytes = stackBytes;
    int savedNestedCalls = nestedCalls;
    Coroutine savedCoroutine = coroutine;
    InterpretedFrame savedFrame = interpreted;
    Set<Fiber> savedLeft = left;
    ScriptMemoryLimit savedMemory = memory;
    Runnable resumeMemory = memory.suspend();
    memory = memory.withSameLimit();
    left = new HashSet<>();
    interpreted = null;
    RUNNING.set(null);
    return () -> {
      stackBytes = savedStackBytes;
      nestedCalls = savedNestedCalls;
      coroutine = savedCoroutine;
      interpreted = savedFrame;
      left = savedLeft;
      memory = savedMemory;
      resumeMemory.run();
      RUNNING.set(this);
    };
  }

  /** Binds the meter to the calling thread, for a coroutine with its own thread. */
  void bindToCurrentThread() {
    RUNNING.set(this);
  }

  void leaves(Fiber fiber) {
    left.add(fiber);
  }

  ScriptMemoryLimit memory() {
    return memory;
  }

  LuaTable stringMetatable() {
    return stringMetatable;
  }

  /** Records entry into a Lua function with this estimated frame size. */
  public void enter(int frameBytes) {
    stackBytes += frameBytes;
    if (stackBytes > stackLimitBytes) {
      throw OperatorErrors.text("stack overflow");
    }
    if (--steps < 0) {
      interval();
    }
  }

  public void leave(int frameBytes) {
    stackBytes -= frameBytes;
  }

  /** Charges a loop's iterations and returns how many may run before the next call. */
  public int loop() {
    spend(LOOP_STEPS);
    return LOOP_STEPS;
  }

  /** Charges the given number of steps. */
  public void spend(int count) {
    steps -= count;
    if (steps < 0) {
      interval();
    }
  }

  /**
   * Calls the host if the running script has used up its time, however few steps it has made.
   *
   * @return whether the next check can wait
   */
  static boolean checkTime() {
    ResourceMeter running = running();
    LuaHost.Pace pace = running == null ? LuaHost.Pace.FAST : running.host.checkPace();
    if (pace == LuaHost.Pace.INTERVAL_DUE) {
      running.host.onInterval();
    }
    return pace == LuaHost.Pace.FAST;
  }

  private void interval() {
    steps = INTERVAL_STEPS;
    memory.check(0);
    host.onInterval();
  }

  /** Records that a Java function calls back into Lua. Pass the result to {@link #endNested}. */
  public long beginNested() {
    return beginNested(MAX_NESTED_CALLS);
  }

  /** Like {@link #beginNested()} for a resumed coroutine, which Lua allows one level deeper. */
  long beginResumed() {
    return beginNested(MAX_NESTED_CALLS + 1);
  }

  private long beginNested(int maximum) {
    if (nestedCalls >= maximum) {
      throw OperatorErrors.text("C stack overflow");
    }
    return (long) nestedCalls++ << 32 | stackBytes;
  }

  int nestedCalls() {
    return nestedCalls;
  }

  /** The coroutine that runs, or null. */
  public Coroutine coroutine() {
    return coroutine;
  }

  /** Switches to another coroutine with the given stack usage. */
  void setCoroutine(Coroutine coroutine, int stackBytes) {
    this.coroutine = coroutine;
    this.stackBytes += stackBytes;
  }

  /** Returns how much the stack usage has grown since a call of {@link #beginNested}. */
  int stackBytesSince(long before) {
    return stackBytes - (int) before;
  }

  /** Implements {@code os.clock}. */
  public double cpuSeconds() {
    return ScriptMemoryLimit.cpuNanos() / 1e9;
  }

  /** Also restores the stack usage, because an exception skips the functions' exit code. */
  public void endNested(long before) {
    nestedCalls = (int) (before >> 32);
    stackBytes = (int) before;
  }
}
