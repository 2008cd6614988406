package io.vedette.tests.simulation.world;

import io.vedette.control.message.ControlMessage;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A single-threaded process on a machine of its own. It can be killed, frozen as by SIGSTOP, and
 * lose power. Subclasses create their volatile state in {@link #onStart}.
 */
public class SimProcess {
  private static final long WALL_CLOCK_START_MS = 1_800_000_000_000L;

  private enum State {
    RUNNING,
    FROZEN,
    KILLED,
    POWERED_OFF
  }

  protected final Scheduler scheduler;
  protected final SimNetwork network;
  private final String host;
  private final Deque<Runnable> deferred = new ArrayDeque<>();
  private State state = State.KILLED;
  private long incarnation;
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
    state = State.RUNNING;
    incarnation = scheduler.random().nextLong(1, Long.MAX_VALUE);
    monotonicOriginUs = scheduler.random().nextLong(1_000_000_000L, 100_000_000_000L);
    network.retransmit();
    onStart();
  }

  /** Kills the process. Its kernel resets the connections and keeps the page cache. */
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
    network.closeAll(this);
  }

  public final void freeze() {
    state = State.FROZEN;
  }

  public final void thaw() {
    state = State.RUNNING;
    while (!deferred.isEmpty()) {
      dispatch(deferred.remove());
    }
  }

  // ---- the event loop

  /** Runs a task after those that are already due. */
  public final void execute(Runnable task) {
    schedule(0, task);
  }

  /** Runs a task later, unless the process stops first. */
  public final void schedule(long delayUs, Runnable task) {
    long owner = incarnation;
    scheduler.after(
        delayUs,
        () -> {
          if (incarnation == owner) {
            dispatch(task);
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
    schedule(
        periodMs * 1000,
        () -> {
          task.run();
          every(periodMs, task);
        });
  }

  /** Runs a task now, or after the thaw if the process is frozen. */
  final void dispatch(Runnable task) {
    if (state == State.RUNNING) {
      beforeTask();
      task.run();
    } else if (state == State.FROZEN) {
      deferred.add(task);
    }
  }
}
