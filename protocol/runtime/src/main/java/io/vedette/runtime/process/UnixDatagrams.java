package io.vedette.runtime.process;

import io.vedette.runtime.libc.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;

/**
 * Sends datagrams to Unix domain sockets, as syslog and service managers require. The JDK does not
 * support such sockets, so this class calls the Linux C library. Thread-safe.
 */
public final class UnixDatagrams {
  private static final int FAMILY = 1;
  private static final int TYPE = 2;
  private static final int CLOSE_ON_EXEC = 0x80000;
  private static final int WITHOUT_WAITING = 0x40;

  /** The size of {@code sun_path}, including the terminating NUL. */
  private static final int PATH_BYTES = 108;

  /** The socket that all threads share; negative on unsupported platforms. */
  private static final int SOCKET = Libc.socket(FAMILY, TYPE | CLOSE_ON_EXEC, 0);

  private UnixDatagrams() {}

  /**
   * Sends a message without blocking; returns false if it cannot be delivered.
   *
   * @param path the socket's path; a leading {@code @} selects the abstract namespace
   */
  public static boolean send(String path, String message) {
    byte[] name = path.getBytes(StandardCharsets.UTF_8);
    byte[] text = message.getBytes(StandardCharsets.UTF_8);
    if (SOCKET < 0 || name.length == 0 || name.length >= PATH_BYTES) {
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
      return Libc.sendto(SOCKET, bytes, text.length, WITHOUT_WAITING, address, length)
          == text.length;
    }
  }
}
