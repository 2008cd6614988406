package io.vedette.runtime.process;

import io.vedette.runtime.libc.Libc;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Handles and raises signals. It uses reflection, because the compiler warns about any direct use
 * of {@code sun.misc}.
 */
public final class ProcessSignals {
  /** If this environment variable is set, a server process starts a session of its own. */
  public static final String NEW_SESSION_VARIABLE = "VEDETTE_NEW_SESSION";

  private static final String HANG_UP = "HUP";
  private static final String INTERRUPT = "INT";
  private static final String IGNORE = "SIG_IGN";

  /** The C library's {@code SIG_DFL}. */
  private static final long DEFAULT_HANDLER = 0;

  /** The conventional exit status after SIGINT, which the JVM also uses. */
  private static final int INTERRUPTED = 130;

  /** The same convention gives this exit status after SIGTERM. */
  private static final int TERMINATED = 143;

  private ProcessSignals() {}

  /** Sends a signal to this process. The name has no SIG prefix. */
  public static void raise(String name) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      signal.getMethod("raise", signal).invoke(null, signal(name));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the number of a signal, which differs between systems. */
  public static int numberOf(String name) {
    try {
      return (int) signal(name).getClass().getMethod("getNumber").invoke(signal(name));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object signal(String name) throws ReflectiveOperationException {
    return Class.forName("sun.misc.Signal").getConstructor(String.class).newInstance(name);
  }

  /**
   * Ignores SIGHUP, so that the server outlives its terminal. Also makes SIGINT stop the server
   * even if a shell script started it in the background, with SIGINT ignored. Call it first, and
   * only in a dedicated server process.
   */
  public static void installServerHandlers() {
    if (System.getenv(NEW_SESSION_VARIABLE) != null) {
      // The terminal's signals do not reach a new session.
      Libc.setsid();
    }
    try {
      Object ignore = constant(IGNORE);
      handle(HANG_UP, ignore);
      // If SIGINT is ignored, this changes nothing and returns SIG_IGN.
      Object before = set(INTERRUPT, constant("SIG_DFL"));
      handle(
          INTERRUPT, before == ignore ? handler(_ -> System.exit(INTERRUPTED), INTERRUPT) : before);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LoggerFactory.getLogger("Server")
          .warn(
              "Cannot install signal handlers; the JVM's default handling applies: {}",
              e.toString());
    }
  }

  /**
   * Passes SIGTERM and SIGINT to the listener, on a JVM thread, instead of shutting down. A JVM
   * shutdown cannot be canceled, but a shard copy that fails to save must keep running.
   *
   * @param listener receives {@code TERM} or {@code INT}
   */
  public static void listen(Consumer<String> listener) {
    try {
      for (String name : new String[] {"TERM", INTERRUPT}) {
        handle(name, handler(listener, name));
      }
    } catch (ReflectiveOperationException e) {
      // The JVM's default handling applies, so the process exits without saving.
      LoggerFactory.getLogger("Server")
          .warn(
              "Cannot install handlers for SIGTERM and SIGINT; these signals will stop the"
                  + " process without saving: {}",
              e.toString());
    }
  }

  /** Runs the task on SIGTERM, on a JVM thread, and then exits as the JVM would. */
  public static void exitAfterSigterm(Runnable task) {
    MemberContext member = MemberContext.current();
    member.onSignal(name -> {
      if (!name.equals(INTERRUPT)) {
        task.run();
      }
      member.exit(name.equals(INTERRUPT) ? INTERRUPTED : TERMINATED);
    });
  }

  private static Object constant(String name) throws ReflectiveOperationException {
    return Class.forName("sun.misc.SignalHandler").getField(name).get(null);
  }

  private static Object handler(Consumer<String> listener, String name)
      throws ReflectiveOperationException {
    InvocationHandler called =
        (_, method, _) -> {
          if (method.getName().equals("handle")) {
            listener.accept(name);
          }
          return null;
        };
    return Proxy.newProxyInstance(
        ProcessSignals.class.getClassLoader(),
        new Class<?>[] {Class.forName("sun.misc.SignalHandler")},
        called);
  }

  /** Installs a handler, even for a signal that is currently ignored. */
  private static void handle(String name, Object handler) throws ReflectiveOperationException {
    if (set(name, handler) == constant(IGNORE) && handler != constant(IGNORE)) {
      // The JVM installs no handler for a signal that was ignored at startup.
      Libc.signal(numberOf(name), DEFAULT_HANDLER);
      set(name, handler);
    }
  }

  /** Returns the previous handler. */
  private static Object set(String name, Object handler) throws ReflectiveOperationException {
    Class<?> type = Class.forName("sun.misc.Signal");
    return type.getMethod("handle", type, Class.forName("sun.misc.SignalHandler"))
        .invoke(null, signal(name), handler);
  }
}
