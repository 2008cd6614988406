package io.vedette.runtime.process;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What belongs to one server, node, proxy or sentinel: its services, its signals and its way to
 * exit. A member normally has the whole process. An {@linkplain EmbeddedContext embedded} one
 * shares the JVM with others.
 *
 * <p>The context belongs to the member's threads, and a new thread inherits it, so that loggers and
 * libraries need no parameter for it. A task on {@link BackgroundThreads} must be given what it
 * needs. Thread-safe.
 */
public abstract sealed class MemberContext permits ProcessContext, EmbeddedContext {
  /** What an embedded member stops when it halts, in this order. */
  public enum Stage {
    /** Threads that write files or use blocking connections. */
    WORKERS,
    ACTORS,
    /** The event loops with their ports. A closed port proves that the member does nothing more. */
    NETWORK,
    LOCKS,
    LOG
  }

  /**
   * The context of the warm-up's scratch members. They share no service with the real member, so
   * they have no TLS. The log ignores them.
   */
  public static final MemberContext WARM_UP = new ProcessContext();

  private static final MemberContext PROCESS = new ProcessContext();
  private static final ThreadLocal<MemberContext> OF_THREAD = new InheritableThreadLocal<>();
  private static final long STOP_TIMEOUT_SECONDS = 30;

  final Map<Class<?>, Object> services = new ConcurrentHashMap<>();

  public static MemberContext current() {
    MemberContext bound = OF_THREAD.get();
    return bound == null ? PROCESS : bound;
  }

  /** Returns the body of a thread that belongs to this member, whichever thread starts it. */
  public final Runnable bind(Runnable body) {
    return () -> {
      OF_THREAD.set(this);
      body.run();
    };
  }

  /** Runs a task as this member on the calling thread. */
  public final <T> T call(Callable<T> task) throws Exception {
    MemberContext caller = OF_THREAD.get();
    OF_THREAD.set(this);
    try {
      return task.call();
    } finally {
      OF_THREAD.set(caller);
    }
  }

  /** Returns this member's instance of a class, and creates it at the first call. */
  public final <T> T service(Class<T> type, Supplier<T> factory) {
    Object known = services.get(type);
    if (known == null) {
      T created = factory.get();
      known = Objects.requireNonNullElse(services.putIfAbsent(type, created), created);
    }
    return type.cast(known);
  }

  /** Stops an executor when the member halts: its running task ends, and the others are dropped. */
  public final <E extends ThreadPoolExecutor> E own(E executor) {
    onHalt(
        Stage.WORKERS,
        () -> {
          executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
          executor.shutdown();
          // Unlike shutdownNow, this does not interrupt a write to a file.
          List.copyOf(executor.getQueue()).forEach(executor::remove);
          executor.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        });
    return executor;
  }

  /** Returns an executor that the member {@linkplain #own owns}. Its thread starts with a task. */
  public final ScheduledThreadPoolExecutor newWorker(String name) {
    return own(
        new ScheduledThreadPoolExecutor(
            1,
            body -> Thread.ofPlatform().daemon().name(name).unstarted(bind(body)),
            new ThreadPoolExecutor.DiscardPolicy()));
  }

  /** Whether the JVM belongs to an application, whose settings the member must not change. */
  public final boolean isEmbedded() {
    return this instanceof EmbeddedContext;
  }

  public final boolean isWarmUp() {
    return this == WARM_UP;
  }

  /** Returns the environment variables that are meant for this member. */
  public abstract Map<String, String> environment();

  /** Sets the receiver of {@code TERM} and {@code INT}. It runs on a thread of its own. */
  public abstract void onSignal(Consumer<String> listener);

  /** Adds a step that runs during {@link #exit}. */
  public abstract void addShutdownHook(Runnable hook);

  /** Starts an orderly exit, and returns. */
  public abstract void exit(int status);

  /**
   * Stops at once, as in a crash. In an embedded member it returns, but nothing is sent any more.
   */
  public abstract void halt(int status);

  public abstract boolean isHalted();

  /** Adds a step that frees what the operating system would free when a process ends. */
  public abstract void onHalt(Stage stage, AutoCloseable step);
}
