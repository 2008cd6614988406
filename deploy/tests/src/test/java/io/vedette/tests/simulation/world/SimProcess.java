package io.vedette.tests.simulation.world;

import io.vedette.control.message.ControlMessage;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * A process on a machine of its own, with an event loop and a control thread. It can be killed,
 * frozen as by SIGSTOP, and lose power. Subclasses create their volatile state in {@link #onStart}.
 */
public class SimProcess {
  private static final long WALL_CLOCK_START_MS = 1_800_000_000_000L;

  private enum State {
    RUNNING,
    FROZEN,
    KILLED,
    POWERED_OFF
  }

  private enum ProcessThread {
    EVENT_LOOP,
    CONTROL
  }

  private record Task(ProcessThread thread, Runnable action) {}

  protected final Scheduler scheduler;
  protected final SimNetwork network;
  private final String host;
  private final Deque<Task> deferred = new ArrayDeque<>();
  private State state = State.KILLED;
  private long incarnation;
  private int unfinishedWork;
  private boolean isLoopBlocked;
  private long busyUntilUs;
  private long totalBusyUs;
  private long resumedMs;
  private long monotonicOriginUs;
  private long wallOriginMs = WALL_CLOCK_START_MS;

  public SimProcess(SimNetwork network, String host) {
    this.scheduler = network.scheduler();
    this.network = network;
    this.host = host;
  }

  public static List<String> hosts(List<? extends SimProcess> processes) {
    return processes.stream().map(SimProcess::host).toList();
  }

  /** Called at every start. */
  protected void onStart() {}

  /** Called when the machine loses power. */
  protected void onPowerLoss() {}

  /** Called before each task of the event loop. */
  protected void beforeTask() {}

  /** Handles a message of the control plane. */
  protected void onControlMessage(ControlMessage message) {}

  public final Scheduler scheduler() {
    return scheduler;
  }

  public final SimNetwork network() {
    return network;
  }

  /** The name of both the process and its machine. */
  public final String host() {
    return host;
  }

  public final Endpoint controlAddress() {
    return new Endpoint(host, 1);
  }

  /** A random number that changes at every start. */
  public final long incarnation() {
    return incarnation;
  }

  public final boolean isAlive() {
    return state == State.RUNNING || state == State.FROZEN;
  }

  public final boolean isFrozen() {
    return state == State.FROZEN;
  }

  /**
   * The latest time at which the process was stopped, frozen, blocked or busy with a long command.
   */
  final long lastImpairedMs() {
    return state == State.RUNNING && !isLoopBlocked
        ? Math.max(resumedMs, busyUntilUs / 1000)
        : scheduler.nowMs();
  }

  final boolean hasPower() {
    return state != State.POWERED_OFF;
  }

  // ---- clocks

  /** The monotonic clock. As with {@code System.nanoTime}, its origin changes at every start. */
  public final long monotonicNs() {
    return (monotonicOriginUs + scheduler.nowUs()) * 1000;
  }

  public final long monotonicMs() {
    return monotonicNs() / 1_000_000;
  }

  public final long wallMs() {
    return wallOriginMs + scheduler.nowMs();
  }

  public final void advanceWallClock(long ms) {
    wallOriginMs += ms;
  }

  // ---- life cycle

  public final void start() {
    resumedMs = scheduler.nowMs();
    state = State.RUNNING;
    incarnation = scheduler.random().nextLong(1, Long.MAX_VALUE);
    monotonicOriginUs = scheduler.random().nextLong(1_000_000_000L, 100_000_000_000L);
    network.retransmit();
    onStart();
  }

  /** Kills the process. Its kernel ends the connections and keeps the page cache. */
  public final void kill() {
    stop(State.KILLED);
  }

  /** Cuts the power. Peers notice nothing until the machine is back. */
  public final void powerOff() {
    stop(State.POWERED_OFF);
    onPowerLoss();
  }

  private void stop(State next) {
    state = next;
    incarnation = 0;
    deferred.clear();
    unfinishedWork = 0;
    isLoopBlocked = false;
    busyUntilUs = 0;
    network.closeAll(this);
  }

  public final void freeze() {
    state = State.FROZEN;
  }

  public final void thaw() {
    resumedMs = lastImpairedMs();
    state = State.RUNNING;
    dispatchDeferred();
  }

  /**
   * Keeps the event loop busy, as a long command does. Its tasks wait, but the control thread runs.
   */
  public final void occupyEventLoop(long durationMs) {
    unfinishedWork++;
    totalBusyUs += durationMs * 1000;
    busyUntilUs = Math.max(busyUntilUs, scheduler.nowUs()) + durationMs * 1000;
    schedule(
        ProcessThread.CONTROL,
        busyUntilUs - scheduler.nowUs(),
        () -> {
          unfinishedWork--;
          dispatchDeferred();
        });
  }

  /**
   * Blocks the event loop after its current task, as a system call can. The control thread runs.
   */
  public final void blockEventLoop() {
    isLoopBlocked = true;
  }

  public final void unblockEventLoop() {
    resumedMs = scheduler.nowMs();
    isLoopBlocked = false;
    dispatchDeferred();
  }

  /** The sum of all times for which the event loop was occupied. */
  public final long totalBusyUs() {
    return totalBusyUs;
  }

  private void dispatchDeferred() {
    // Repeat until no task can run: the end of a long command may itself have been deferred.
    while (state == State.RUNNING) {
      Optional<Task> next = deferred.stream().filter(this::isRunnable).findFirst();
      if (next.isEmpty()) {
        return;
      }
      deferred.remove(next.get());
      dispatch(next.get());
    }
  }

  // ---- the event loop

  /** Runs a task after those that are already due. */
  public final void execute(Runnable task) {
    schedule(0, task);
  }

  /** Runs a task later, unless the process stops first. */
  public final void schedule(long delayUs, Runnable task) {
    schedule(ProcessThread.EVENT_LOOP, delayUs, task);
  }

  /** Like {@link #schedule}, but the task does not wait for a busy event loop. */
  public final void scheduleOnControlThread(long delayUs, Runnable task) {
    schedule(ProcessThread.CONTROL, delayUs, task);
  }

  private void schedule(ProcessThread thread, long delayUs, Runnable task) {
    long owner = incarnation;
    scheduler.after(
        delayUs,
        () -> {
          if (incarnation == owner) {
            dispatch(new Task(thread, task));
          }
        });
  }

  /** Runs a task later and returns the action that cancels it. */
  public final Runnable startTimer(long delayMs, Runnable task) {
    boolean[] isCancelled = {false};
    schedule(
        delayMs * 1000,
        () -> {
          if (!isCancelled[0]) {
            task.run();
          }
        });
    return () -> isCancelled[0] = true;
  }

  /** Runs a task periodically until the process stops. */
  public final void every(long periodMs, Runnable task) {
    every(ProcessThread.EVENT_LOOP, periodMs, task);
  }

  /** Like {@link #every}, but the task does not wait for a busy event loop. */
  public final void everyOnControlThread(long periodMs, Runnable task) {
    every(ProcessThread.CONTROL, periodMs, task);
  }

  private void every(ProcessThread thread, long periodMs, Runnable task) {
    schedule(
        thread,
        periodMs * 1000,
        () -> {
          task.run();
          every(thread, periodMs, task);
        });
  }

  final void receive(ControlMessage message) {
    dispatch(new Task(ProcessThread.CONTROL, () -> onControlMessage(message)));
  }

  /** Runs a task now, or defers it while the process is frozen or its thread is busy. */
  private void dispatch(Task task) {
    if (isRunnable(task)) {
      beforeTask();
      task.action.run();
    } else if (isAlive()) {
      deferred.add(task);
    }
  }

  private boolean isRunnable(Task task) {
    return state == State.RUNNING
        && (task.thread == ProcessThread.CONTROL || unfinishedWork == 0 && !isLoopBlocked);
  }
}
