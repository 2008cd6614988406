package io.vedette.node.proxy.upstream.wait;

import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

/**
 * Rewrites the timeout of a blocking command to subtract the time that it has already waited on
 * another shard.
 */
final class RemainingTimeout {
  private static final long MIN_MS = 1;

  private RemainingTimeout() {}

  /**
   * Returns the request with the timeout of its last command reduced.
   *
   * @param waitedMs the time already waited; {@link Long#MAX_VALUE} to expire it
   */
  static byte[] in(byte[] request, long waitedMs) {
    CommandBatch commands = BufferedRequest.parse(request, 0, request.length, -1);
    int last = commands.size() - 1;
    int timeout = timeoutOf(commands, last);
    String left = left(text(commands, last, timeout), isInMillis(commands, last), waitedMs);
    return BufferedRequest.replaceArguments(commands, Map.of(timeout, left));
  }

  private static String left(String timeout, boolean isInMillis, long waitedMs) {
    double allMs = Double.parseDouble(timeout) * (isInMillis ? 1 : 1000);
    if (allMs == 0 && waitedMs < Long.MAX_VALUE) {
      return timeout;
    }
    long leftMs = (long) Math.max(MIN_MS, allMs - waitedMs);
    return isInMillis
        ? Long.toString(leftMs)
        : String.format(Locale.ROOT, "%d.%03d", leftMs / 1000, leftMs % 1000);
  }

  private static String text(CommandBatch commands, int command, int argument) {
    byte[] bytes = commands.copy(command, argument, Integer.MAX_VALUE);
    return new String(bytes, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
  }

  /** Stream reads and replication waits count in milliseconds, all other commands in seconds. */
  private static boolean isInMillis(CommandBatch commands, int command) {
    String name = text(commands, command, 0);
    return name.startsWith("X") || name.equals(ProxyCommands.VEDETTE);
  }

  private static int timeoutOf(CommandBatch commands, int command) {
    String name = text(commands, command, 0);
    if (name.endsWith("MPOP")) {
      return 1;
    }
    int at = commands.argumentCount(command) - 1;
    if (isInMillis(commands, command)) {
      for (int i = 1; i < at; i++) {
        if (text(commands, command, i).equals("BLOCK")) {
          return i + 1;
        }
      }
    }
    return at;
  }
}
