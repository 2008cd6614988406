package io.vedette.tests.simulation.server;

import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Simulates writes that take long to execute. Commands take no virtual time, so a slow write names
 * its duration in its value. It occupies the event loop of the master, and then that of each
 * replica that receives it.
 */
public final class SlowCommands {
  private static final String PREFIX = "takes-ms:";
  private static final byte[] PREFIX_BYTES = PREFIX.getBytes(StandardCharsets.US_ASCII);
  private static final byte[] SET = "SET".getBytes(StandardCharsets.US_ASCII);

  private SlowCommands() {}

  /** Returns a write that takes the given time on every copy. */
  public static List<String> write(String key, long durationMs) {
    return List.of("SET", key, PREFIX + durationMs);
  }

  /** Occupies a node's event loop for the slow writes in a batch that it is about to execute. */
  static void charge(SimNode node, CommandBatch batch) {
    for (int command = 0; command < batch.size(); command++) {
      int last = batch.argumentCount(command) - 1;
      // A proxy's slow log report ends with the same arguments, but executes nothing.
      if (Arrays.equals(batch.copy(command, 0, Integer.MAX_VALUE), SET)
          && Arrays.equals(batch.copy(command, last, PREFIX_BYTES.length), PREFIX_BYTES)) {
        String value =
            new String(batch.copy(command, last, Integer.MAX_VALUE), StandardCharsets.US_ASCII);
        node.occupyEventLoop(Long.parseLong(value.substring(PREFIX.length())));
      }
    }
  }
}
