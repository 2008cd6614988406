package io.vedette.tests.network;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Moves the calling thread between network namespaces with {@code setns(2)}. Its new sockets,
 * threads and processes inherit the namespace.
 */
@SuppressWarnings("restricted") // Calls into the C library.
final class Namespaces {
  private static final int CLONE_NEWNET = 0x40000000;
  private static final int READ_ONLY = 0;
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final MethodHandle OPEN =
      call("open", FunctionDescriptor.of(INT, ValueLayout.ADDRESS, INT));
  private static final MethodHandle CLOSE = call("close", FunctionDescriptor.of(INT, INT));
  private static final MethodHandle SETNS = call("setns", FunctionDescriptor.of(INT, INT, INT));

  private Namespaces() {}

  private static MethodHandle call(String name, FunctionDescriptor type) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type);
  }

  /** The namespace that the calling thread is in, to be given to {@link #enter}. */
  static int current() {
    return open("/proc/thread-self/ns/net");
  }

  static int named(String name) {
    return open("/run/netns/" + name);
  }

  private static int open(String path) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment text = arena.allocateFrom(path);
      return checked((int) OPEN.invokeExact(text, READ_ONLY), path);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  static void enter(int namespace) {
    try {
      checked((int) SETNS.invokeExact(namespace, CLONE_NEWNET), "setns");
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  static void close(int namespace) {
    try {
      checked((int) CLOSE.invokeExact(namespace), "close");
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static int checked(int result, String what) {
    if (result < 0) {
      throw new IllegalStateException(what + " was refused");
    }
    return result;
  }
}
