package io.vedette.cluster.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.Objects;

/**
 * Sends signals with {@code kill(2)}. A drill would count the start of a {@code kill} program as
 * failover time.
 */
@SuppressWarnings("restricted") // A call into the C library.
final class KillCall {
  /** Linux's numbers. Signal 0 only checks that a signal could be sent. */
  private static final Map<String, Integer> SIGNALS =
      Map.of(
          "0", 0, "HUP", 1, "INT", 2, "QUIT", 3, "KILL", 9, "USR1", 10, "USR2", 12, "TERM", 15,
          "CONT", 18, "STOP", 19);

  private static final MethodHandle KILL =
      Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

  private KillCall() {}

  /** Returns whether the signal was sent. Its name has no SIG prefix. */
  static boolean send(long pid, String name) {
    int number = Objects.requireNonNull(SIGNALS.get(name), name);
    try {
      return (int) KILL.invokeExact((int) pid, number) == 0;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
