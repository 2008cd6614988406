package io.vedette.cluster.process;

import io.vedette.runtime.process.ProcessSignals;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Sends signals with {@code kill(2)}. A drill would count the start of a {@code kill} program as
 * failover time.
 */
@SuppressWarnings("restricted") // A call into the C library.
final class KillCall {
  private static final MethodHandle KILL =
      Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

  private KillCall() {}

  /** Returns whether the signal was sent. Its name has no SIG prefix. */
  static boolean send(long pid, String name) {
    int number = ProcessSignals.numberOf(name);
    try {
      return (int) KILL.invokeExact((int) pid, number) == 0;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
