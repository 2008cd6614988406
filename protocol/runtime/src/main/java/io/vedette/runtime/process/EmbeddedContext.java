package io.vedette.runtime.process;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The context of one run of a member that shares its JVM.
 *
 * <p>A halt first cuts the member off from the network, then stops its work, and closes its ports
 * last. To the others, that is a process that was unreachable for a moment and then killed. Its
 * files have only what such a process could have written.
 */
public final class EmbeddedContext extends MemberContext {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedContext.class);

  private final String name;
  private final Map<String, ByteBuffer> sharedMemory;
  private final Map<Stage, Queue<AutoCloseable>> steps = new EnumMap<>(Stage.class);
  private final MemberFaults faults = new MemberFaults();
  private final Queue<Runnable> hooks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isExiting = new AtomicBoolean();
  private final AtomicBoolean isHalted = new AtomicBoolean();
  private final CompletableFuture<Integer> exitStatus = new CompletableFuture<>();
  private volatile Consumer<String> signalListener = _ -> exit(0);

  /**
   * @param sharedMemory a concurrent map that the member's runs share, in place of {@code /dev/shm}
   */
  public EmbeddedContext(String name, Map<String, ByteBuffer> sharedMemory) {
    this.name = name;
    this.sharedMemory = sharedMemory;
    for (Stage stage : Stage.values()) {
      steps.put(stage, new ConcurrentLinkedQueue<>());
    }
  }

  public String name() {
    return name;
  }

  public Map<String, ByteBuffer> sharedMemory() {
    return sharedMemory;
  }

  public MemberFaults faults() {
    return faults;
  }

  /** Runs a task on a new thread of this member. */
  public <T> Future<T> submit(Callable<T> task) {
    FutureTask<T> result = new FutureTask<>(task);
    run(result);
    return result;
  }

  private void run(Runnable task) {
    Thread.ofPlatform().daemon().name("vedette-" + name).start(bind(task));
  }

  /** Delivers a signal such as {@code TERM}, and returns. */
  public void signal(String signal) {
    run(() -> signalListener.accept(signal));
  }

  /** Completes when the member has stopped, and its ports and locks are free. */
  public CompletableFuture<Integer> exitStatus() {
    return exitStatus.copy();
  }

  @Override
  public Map<String, String> environment() {
    return Map.of();
  }

  @Override
  public void onSignal(Consumer<String> listener) {
    signalListener = listener;
  }

  @Override
  public void addShutdownHook(Runnable hook) {
    hooks.add(hook);
  }

  @Override
  public void exit(int status) {
    if (!isHalted() && isExiting.compareAndSet(false, true)) {
      run(() -> {
        try {
          hooks.forEach(Runnable::run);
        } finally {
          halt(status);
        }
      });
    }
  }

  @Override
  public void halt(int status) {
    if (isHalted.compareAndSet(false, true)) {
      run(() -> tearDown(status));
    }
  }

  private void tearDown(int status) {
    try {
      // A step may wait for a connection whose close a fault holds back.
      faults.heal();
      runSteps();
    } finally {
      // A thread that the whole JVM shares may have inherited this context.
      hooks.clear();
      services.clear();
      signalListener = _ -> {};
      exitStatus.complete(status);
    }
  }

  private void runSteps() {
    for (Queue<AutoCloseable> stage : steps.values()) {
      for (AutoCloseable step = stage.poll(); step != null; step = stage.poll()) {
        runStep(step);
      }
    }
  }

  private void runStep(AutoCloseable step) {
    try {
      step.close();
    } catch (Exception e) {
      LOG.error("A part of {} did not stop", name, e);
    }
  }

  @Override
  public boolean isHalted() {
    return isHalted.get();
  }

  @Override
  public void onHalt(Stage stage, AutoCloseable step) {
    steps.get(stage).add(step);
    // A start that a halt overtook still creates parts.
    if (isHalted()) {
      exitStatus.thenRun(() -> run(this::runSteps));
    }
  }
}
