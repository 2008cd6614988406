package io.vedette.runtime.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Signals to this process. The class that knows them is reached by reflection, since the compiler
 * warns of {@code sun.misc} even where it is exported.
 */
public final class ProcessSignals {
  private static final String HANG_UP = "HUP";
  private static final String INTERRUPT = "INT";
  private static final String IGNORE = "SIG_IGN";

  /** What a shell says of a process that SIGINT has ended; also what the JVM does then. */
  private static final int INTERRUPTED = 130;

  private ProcessSignals() {}

  /** Sends this process a signal; its name is without SIG. */
  public static void raise(String name) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      signal.getMethod("raise", signal).invoke(null, signal(name));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Object signal(String name) throws ReflectiveOperationException {
    return Class.forName("sun.misc.Signal").getConstructor(String.class).newInstance(name);
  }

  /**
   * What every server does, however it was started: it outlives the terminal, whose end the JVM
   * would take for its own, and SIGINT ends it, which a shell lets none of a script's background
   * processes hear. To be called first of all by a process that is nothing but a server.
   */
  public static void installServerHandlers() {
    try {
      Object ignore = constant(IGNORE);
      handle(HANG_UP, ignore);
      // Does nothing where it was ignored, and says so.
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
   * Hands SIGTERM and SIGINT to the listener, on a thread of the JVM, and keeps them from the JVM:
   * its own way, shutdown hooks, cannot be turned back, but a copy that cannot save must stay.
   *
   * @param listener gets {@code TERM} or {@code INT}
   */
  public static void listen(Consumer<String> listener) {
    try {
      for (String name : new String[] {"TERM", INTERRUPT}) {
        handle(name, handler(listener, name));
      }
    } catch (ReflectiveOperationException e) {
      // The JVM's own way then: the process leaves without saving.
      LoggerFactory.getLogger("Server")
          .warn(
              "Cannot install handlers for SIGTERM and SIGINT; these signals will stop the"
                  + " process without saving: {}",
              e.toString());
    }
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

  /** Has a signal handled from now on. */
  private static void handle(String name, Object handler) throws ReflectiveOperationException {
    if (set(name, handler) == constant(IGNORE) && handler != constant(IGNORE)) {
      // The JVM leaves alone what was ignored when it was started.
      restoreDefault((int) signal(name).getClass().getMethod("getNumber").invoke(signal(name)));
      set(name, handler);
    }
  }

  /** Returns who handled it before. */
  private static Object set(String name, Object handler) throws ReflectiveOperationException {
    Class<?> type = Class.forName("sun.misc.Signal");
    return type.getMethod("handle", type, Class.forName("sun.misc.SignalHandler"))
        .invoke(null, signal(name), handler);
  }

  @SuppressWarnings("restricted") // Calls into the C library.
  private static void restoreDefault(int number) {
    Linker linker = Linker.nativeLinker();
    try {
      MemorySegment _ =
          (MemorySegment)
              linker
                  .downcallHandle(
                      linker.defaultLookup().findOrThrow("signal"),
                      FunctionDescriptor.of(
                          ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
                  .invokeExact(number, MemorySegment.NULL);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
