package io.vedette.store.client;

import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A proxy's report of a slow command or transaction; see {@link ProxyCommands#SLOW}.
 *
 * @param lockMicros the part of the duration in which the proxy held the command for a lock
 * @param memoryMicros the part in which the proxy held it for lack of memory
 * @param defaultCause the cause of the time that neither the proxy nor the master has measured
 * @param user the client's ACL user; empty for a slow command below {@link #STALL_MICROS}
 * @param commands the {@linkplain SlowLogRules#excerpt excerpt} of the command, or those of a
 *     transaction's commands followed by EXEC
 */
public record SlowReport(
    long tookMicros,
    long lockMicros,
    long memoryMicros,
    WaitCause defaultCause,
    String clientAddress,
    String clientName,
    String user,
    List<byte[][]> commands) {
  /** An execution of this duration becomes an event. */
  public static final long STALL_MICROS = 1_000_000;

  /** The user travels as a first command of this name, as release 0.10 sends it. */
  private static final String USER = "VEDETTE-USER";

  /** Marks the announcement of a flush. Release 0.10 takes it for a command that was fast. */
  private static final byte[][] FLUSH = {"VEDETTE-FLUSH".getBytes(StandardCharsets.US_ASCII)};

  private static final int AGE = 2;
  private static final int FIRST_COMMAND = 9;

  /**
   * Returns the report that names the client of the FLUSHALL or FLUSHDB that a proxy sends next.
   */
  public static SlowReport ofFlush(String address, String name, String user) {
    return new SlowReport(0, 0, 0, WaitCause.MASTER, address, name, user, List.<byte[][]>of(FLUSH));
  }

  public boolean isFlush() {
    return commands.size() == 1 && Arrays.deepEquals(commands.getFirst(), FLUSH);
  }

  /** Encodes the report of a command that ended this long ago. */
  public void write(ReplyBuffer out, long ageMs) {
    out.array(
        FIRST_COMMAND
            + (user.isEmpty() ? 0 : 3)
            + commands.stream().mapToInt(command -> 1 + command.length).sum());
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.SLOW);
    out.bulk(Long.toString(ageMs));
    out.bulk(Long.toString(tookMicros));
    out.bulk(Long.toString(lockMicros));
    out.bulk(Long.toString(memoryMicros));
    out.bulk(defaultCause.name());
    out.bulk(clientAddress);
    out.bulk(clientName);
    if (!user.isEmpty()) {
      out.bulk("2");
      out.bulk(USER);
      out.bulk(user);
    }
    for (byte[][] command : commands) {
      out.bulk(Integer.toString(command.length));
      for (byte[] argument : command) {
        out.bulk(argument);
      }
    }
  }

  public static long readAgeMs(Execution x) {
    return x.integer(AGE);
  }

  public static SlowReport read(Execution x) {
    List<byte[][]> commands = new ArrayList<>();
    boolean hasUser = x.argumentCount() > FIRST_COMMAND + 3 && x.is(FIRST_COMMAND + 1, USER);
    String user = hasUser ? x.text(FIRST_COMMAND + 2) : "";
    int at = hasUser ? FIRST_COMMAND + 3 : FIRST_COMMAND;
    while (at < x.argumentCount()) {
      long count = x.integer(at++);
      if (count < 1 || count > x.argumentCount() - at) {
        throw new CommandError("ERR invalid argument count in the report of a slow command");
      }
      byte[][] command = new byte[(int) count][];
      for (int i = 0; i < count; i++) {
        command[i] = x.batch().copy(x.commandIndex(), at++, Integer.MAX_VALUE);
      }
      commands.add(command);
    }
    WaitCause cause =
        Arrays.stream(WaitCause.values())
            .filter(each -> x.is(6, each.name()))
            .findAny()
            .orElse(WaitCause.MASTER);
    return new SlowReport(
        x.integer(3), x.integer(4), x.integer(5), cause, x.text(7), x.text(8), user, commands);
  }
}
