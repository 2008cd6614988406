package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaHost;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.transaction.isolation.SpeculativeExecution;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs periodically during a long script. It lets the shard serve other clients, detects when
 * {@code busy-reply-threshold} is exceeded, and aborts a script that is killed or exceeds {@code
 * script-timeout-ms}, and a library load that times out. It suspends a script that has written and
 * has used up its memory, and kills it unless memory is freed or a replica takes over.
 */
final class ScriptWatchdog implements LuaHost {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** A health report carries the name of an overdue function, and its client. */
  private static final int MAX_NAME_CHARS = 100;

  /** A longer time between two intervals is either a slow command or a pause of the process. */
  private static final long MAX_INTERVAL_MS = 1_000;

  /** The longest time between two intervals, unless single calls take longer. */
  private static final long INTERVAL_MS = 10;

  /**
   * A cross-shard script also spends its time waiting for other shards, which blocks no client
   * here.
   */
  private static final long CROSS_SHARD_INTERVAL_MS = 200;

  /** How long a suspended script waits for memory to be freed before it is overdue or killed. */
  private static final long MAX_SUSPENDED_MS = 2_000;

  /** The further wait if only the memory limit stops it, because a collected heap shrinks late. */
  private static final long SHRINK_MS = 3_000;

  /** How long it waits if there is a replica, which the sentinels may be unable to promote. */
  private static final long MAX_HANDOVER_MS = 30_000;

  private static final long LONG_RUN_MS = 2_000;
  private static final long LOADING_MS = 500;
  private static final long NEVER = Long.MAX_VALUE;

  private final ScriptRun run;
  private final SpeculativeExecution speculation;
  private final ShardClock clock;
  private final ScriptMemoryGuard memory;
  private Runnable onInterval = () -> {};
  private BooleanSupplier hasSuccessor = () -> false;
  private long busyAfterMs;
  private long timeoutMs;
  private long startedMs;
  private long loadingEndsMs = NEVER;

  /**
   * The wall time at which the script last continued; a jump of that clock costs one more interval.
   */
  private long continuedAtMs = NEVER;

  private long suspendedAtMs = NEVER;
  private boolean warned;

  /** Whether the writes of a killed script may still fill the memory. */
  private boolean isFull;

  /** The time that counts toward the limit, as of the last interval. */
  private long runMs;

  private long lastIntervalMs;
  private long lastCpuMs;

  /** The script's client as its proxy has described it; null until then. */
  private String proxiedClient;

  ScriptWatchdog(
      ScriptRun run, SpeculativeExecution speculation, ShardClock clock, ScriptMemoryGuard memory) {
    this.memory = memory;
    this.run = run;
    this.speculation = speculation;
    this.clock = clock;
  }

  void onInterval(Runnable action) {
    onInterval = action;
  }

  void setSuccessorCheck(BooleanSupplier check) {
    hasSuccessor = check;
  }

  void busyAfterMs(long thresholdMs) {
    busyAfterMs = thresholdMs;
  }

  void setTimeoutMs(long limitMs) {
    timeoutMs = limitMs;
  }

  /** Called for each script call. The clock is read only if the script runs long. */
  void onCallStarted() {
    startedMs = NEVER;
    continuedAtMs = NEVER;
    warned = false;
    memory.reset();
  }

  /** Returns the action that restores the state of the running script after others have run. */
  Runnable suspend() {
    long savedStartedMs = startedMs;
    long savedContinuedMs = continuedAtMs;
    boolean savedWarned = warned;
    Runnable resumeMemory = memory.suspend();
    return () -> {
      continuedAtMs = savedContinuedMs;
      resumeMemory.run();
      startedMs = savedStartedMs;
      warned = savedWarned;
    };
  }

  /** Starts the time limit for a library load. */
  void onLoadStarted() {
    loadingEndsMs = clock.monotonicMs() + LOADING_MS;
  }

  void onLoadFinished() {
    loadingEndsMs = NEVER;
  }

  @Override
  public long memoryLimitBytes() {
    return isReplayed() ? LuaHost.super.memoryLimitBytes() : MemoryLedger.ofProcess().scriptBytes();
  }

  @Override
  public long writtenBytes() {
    return run.isRunning() ? memory.writtenBytes() : 0;
  }

  private boolean isReplayed() {
    return run.isRunning() && run.caller().session().kind() == ClientKind.MASTER;
  }

  @Override
  public Pace checkPace() {
    if (!run.isRunning()) {
      return Pace.FAST;
    }
    if (continuedAtMs == NEVER) {
      continuedAtMs = clock.wallMs();
      return Pace.UNKNOWN;
    }
    long intervalMs = run.host == null ? INTERVAL_MS : CROSS_SHARD_INTERVAL_MS;
    return Math.abs(clock.wallMs() - continuedAtMs) >= intervalMs ? Pace.INTERVAL_DUE : Pace.FAST;
  }

  @Override
  public void onInterval() {
    yieldAndCheckTime();
    if (run.isRunning()) {
      checkMemory(0);
      continuedAtMs = clock.wallMs();
    }
  }

  /** Called before the script runs a write or publishes a message of this size. */
  void beforeWrite(int bytes, boolean isLogged) {
    if (memory.addWrite(bytes, isLogged)) {
      checkMemory(bytes);
    }
  }

  void onReply(int bytes) {
    if (memory.addReply(bytes)) {
      checkMemory(0);
    }
  }

  /** Running out of memory in the middle of a write would stop the process. */
  private void checkMemory(long neededBytes) {
    if (isReplayed() || !memory.checkExceeded(neededBytes)) {
      return;
    }
    if (isKillable()) {
      throw kill(describeShortage(), "ERR Script killed: not enough memory.");
    }
    LOG.warn("Suspending a script: {}", describeShortage());
    suspendedAtMs = clock.monotonicMs();
    try {
      while (true) {
        yieldAndCheckTime();
        long waitedMs = clock.monotonicMs() - suspendedAtMs;
        if (memory.checkFreed(neededBytes, waitedMs)) {
          return;
        }
        long maxWaitMs = MAX_SUSPENDED_MS + (memory.hasHeapFor(neededBytes) ? SHRINK_MS : 0);
        if (waitedMs >= (hasSuccessor.getAsBoolean() ? MAX_HANDOVER_MS : maxWaitMs)) {
          isFull = true;
          throw kill(
              describeShortage(),
              "ERR Script killed: not enough memory. Its writes remain. Write less in one script,"
                  + " or raise maxmemory.");
        }
      }
    } finally {
      suspendedAtMs = NEVER;
    }
  }

  /**
   * Returns whether the copy has lacked memory ever since a script was killed with its writes, and
   * the running script has written much. Each retry would otherwise take a further part of the
   * heap.
   */
  boolean checkStillFull(CopyState copy) {
    isFull = isFull && copy.lacksMemory();
    return isFull && memory.writtenBytes() > MemoryBudgets.SMALL_BYTES;
  }

  /** Whether the script waits for memory. */
  boolean isSuspended() {
    return suspendedAtMs != NEVER;
  }

  private void yieldAndCheckTime() {
    long currentMs = clock.monotonicMs();
    if (currentMs >= loadingEndsMs) {
      throw new ScriptKilled("ERR FUNCTION LOAD timeout");
    }
    if (!run.isRunning()) {
      return;
    }
    if (speculation.isRollbackOnly()) {
      throw new ScriptKilled("ERR " + ProxyCommands.FOREIGN_KEY);
    }
    countRunTime(currentMs);
    if (run.host == null) {
      onInterval.run();
    } else {
      run.host.yieldThread();
      if (run.host.isAborted()) {
        throw new ScriptKilled(ScriptKilled.ABORTED);
      }
    }
    // Let TIME advance, or a script that polls it would never end.
    run.timeMoved = isBusy();
    if (run.timeMoved) {
      warnOnce();
    }
    if (run.killed) {
      LOG.info("Lua script killed by user with SCRIPT KILL.");
      throw new ScriptKilled("ERR Script killed by user with SCRIPT KILL...");
    }
    if (isKillable() && hasTimedOut()) {
      throw kill(describeOverdue(), "ERR Script killed because it exceeded script-timeout-ms.");
    }
  }

  private ScriptKilled kill(String reason, String error) {
    LOG.warn("Killing a script: {}", reason);
    if (run.host != null) {
      run.host.kill();
    }
    return new ScriptKilled(error);
  }

  /** Omits the pauses of the process, in which its thread uses no CPU time. */
  private void countRunTime(long currentMs) {
    long cpuMs = clock.threadCpuMs();
    if (startedMs == NEVER) {
      startedMs = currentMs;
      runMs = 0;
      proxiedClient = null;
    } else {
      runMs += Math.min(currentMs - lastIntervalMs, Math.max(MAX_INTERVAL_MS, cpuMs - lastCpuMs));
    }
    lastIntervalMs = currentMs;
    lastCpuMs = cpuMs;
  }

  /** A cross-shard transaction keeps its writes private until it commits. */
  private boolean isKillable() {
    return run.host != null || !run.hasWritten;
  }

  private boolean hasTimedOut() {
    // A cross-shard script holds its locks while it waits for other shards, so all time counts.
    return timeoutMs > 0
        && startedMs != NEVER
        && (run.host == null ? runMs : elapsedMs()) >= timeoutMs
        && !isReplayed();
  }

  /** Whether the script has exceeded its time limit or its memory, and cannot be killed. */
  boolean isOverdue() {
    return run.isRunning()
        && !isKillable()
        && (hasTimedOut()
            || isSuspended()
                && clock.monotonicMs() - suspendedAtMs >= MAX_SUSPENDED_MS
                && hasSuccessor.getAsBoolean());
  }

  /** Handles {@link ProxyCommands#CALLER}, unless the proxy's script has ended meanwhile. */
  void onCallerNamed(String client) {
    if (run.isRunning() && run.caller().session().proxy() != null) {
      proxiedClient = shorten(client).replaceAll("\\p{Cntrl}", " ");
    }
  }

  String scriptName() {
    return shorten(run.name());
  }

  static String shorten(String name) {
    return name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
  }

  private String describeClient() {
    Session client = run.caller().session();
    if (client.proxy() == null) {
      return "client " + client.remoteAddress();
    }
    return (proxiedClient == null ? "a client" : proxiedClient)
        + " through "
        + client.proxy().proxyName();
  }

  private String describe() {
    return (run.isEval() ? "script " : "function ") + scriptName() + " of " + describeClient();
  }

  /** Describes a script that delays the other clients noticeably. */
  Optional<String> describeLongRun() {
    return run.isRunning() && startedMs != NEVER && elapsedMs() >= LONG_RUN_MS
        ? Optional.of(describe() + " has been running for " + elapsedMs() / 1_000 + " s")
        : Optional.empty();
  }

  String describeOverdue() {
    return isSuspended()
        ? describeShortage()
        : describe() + " has exceeded script-timeout-ms (" + timeoutMs + ")";
  }

  private String describeShortage() {
    return describe() + " has used up the memory that it may take";
  }

  /** Milliseconds since the script began to run long. */
  long elapsedMs() {
    return Math.max(0, clock.monotonicMs() - startedMs);
  }

  boolean isBusy() {
    // An overdue script is always busy, so that its proxy does not resend it.
    return run.isRunning() && (busyAfterMs > 0 && elapsedMs() >= busyAfterMs || isOverdue());
  }

  private void warnOnce() {
    if (!warned) {
      warned = true;
      LOG.warn(
          "Slow script detected: still in execution after {} milliseconds. You can try killing the"
              + " script using the {} command. Script name is: {}.",
          elapsedMs(),
          run.isEval() ? "SCRIPT KILL" : "FUNCTION KILL",
          run.name());
    }
  }
}
