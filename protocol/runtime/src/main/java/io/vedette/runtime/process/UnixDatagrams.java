package io.vedette.runtime.process;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/**
 * Sends datagrams to Unix domain sockets, as syslog and service managers require. The JDK does not
 * support such sockets, so this class calls the Linux C library. Thread-safe.
 */
@SuppressWarnings("restricted") // Calls into the C library.
public final class UnixDatagrams {
  private static final int FAMILY = 1;
  private static final int TYPE = 2;
  private static final int CLOSE_ON_EXEC = 0x80000;
  private static final int WITHOUT_WAITING = 0x40;

  /** The size of {@code sun_path}, including the terminating NUL. */
  private static final int PATH_BYTES = 108;

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;

  private final MethodHandle sendTo;
  private final int descriptor;

  private UnixDatagrams() throws Throwable {
    sendTo =
        handle(
            "sendto",
            FunctionDescriptor.of(
                LONG, INT, ValueLayout.ADDRESS, LONG, INT, ValueLayout.ADDRESS, INT));
    MethodHandle socket = handle("socket", FunctionDescriptor.of(INT, INT, INT, INT));
    descriptor = (int) socket.invokeExact(FAMILY, TYPE | CLOSE_ON_EXEC, 0);
  }

  private static MethodHandle handle(String name, FunctionDescriptor type) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type);
  }

  /** Holds the shared instance, which is null on unsupported platforms. */
  private static final class Opened {
    static final UnixDatagrams ONE = open();

    private static UnixDatagrams open() {
      try {
        return new UnixDatagrams();
      } catch (Throwable _) {
        return null;
      }
    }
  }

  /**
   * Sends a message without blocking; returns false if it cannot be delivered.
   *
   * @param path the socket's path; a leading {@code @} selects the abstract namespace
   */
  public static boolean send(String path, String message) {
    return Opened.ONE != null && Opened.ONE.sendTo(path, message);
  }

  private boolean sendTo(String path, String message) {
    byte[] name = path.getBytes(StandardCharsets.UTF_8);
    byte[] text = message.getBytes(StandardCharsets.UTF_8);
    if (name.length == 0 || name.length >= PATH_BYTES) {
      return false;
    }
    boolean isAbstract = name[0] == '@';
    if (isAbstract) {
      name[0] = 0;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(Short.BYTES + PATH_BYTES, Short.BYTES);
      address.set(ValueLayout.JAVA_SHORT, 0, (short) FAMILY);
      MemorySegment.copy(name, 0, address, ValueLayout.JAVA_BYTE, Short.BYTES, name.length);
      int length = Short.BYTES + name.length + (isAbstract ? 0 : 1);
      MemorySegment bytes = arena.allocateFrom(ValueLayout.JAVA_BYTE, text);
      return (long)
              sendTo.invokeExact(
                  descriptor, bytes, (long) text.length, WITHOUT_WAITING, address, length)
          == text.length;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
