package io.vedette.node.proxy.client;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.keyspace.HashedBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Remembers the scripts and functions that have accessed undeclared keys on other shards, so that
 * later calls go directly to a transaction coordinator. A false positive only makes a call slower.
 * Confined to one event loop.
 */
public final class CrossShardScripts {
  /** A power of two; of two scripts in one place the later counts. */
  private static final int REMEMBERED = 4096;

  /** After how many calls in a row that needed no such keys a script is forgotten. */
  private static final byte MAX_LOCAL_CALLS = 100;

  private static final byte[] CARRIER = ProxyCommands.VEDETTE.getBytes(StandardCharsets.US_ASCII);

  /** Index of the command that {@link ProxyCommands#FOR} carries. */
  private static final int CARRIED = 4;

  private final long[] names = new long[REMEMBERED];
  private final byte[] callsLeft = new byte[REMEMBERED];

  /** Whether the script that a command calls is one of them. */
  public boolean has(CommandBatch batch, int command) {
    long name = name(batch, command);
    return names[place(name)] == name;
  }

  /**
   * Commands with scripts were executed by a coordinator.
   *
   * @param roamed whether they needed more keys than they declare
   */
  public void recordExecution(CommandBatch batch, boolean roamed) {
    for (int command = 0; command < batch.size(); command++) {
      if (batch.argumentCount(command) > 1) {
        long name = name(batch, command);
        int place = place(name);
        if (roamed) {
          names[place] = name;
          callsLeft[place] = MAX_LOCAL_CALLS;
        } else if (names[place] == name && --callsLeft[place] == 0) {
          names[place] = 0;
        }
      }
    }
  }

  /** By the script itself, its digest, or the function's name. */
  private static long name(CommandBatch batch, int command) {
    byte[] bytes = batch.bytes();
    int first = batch.offset(command, 0);
    boolean isCarried =
        batch.argumentCount(command) > CARRIED + 1
            && Arrays.equals(
                CARRIER, 0, CARRIER.length, bytes, first, first + batch.length(command, 0));
    int at = isCarried ? CARRIED + 1 : 1;
    int length = batch.length(command, at);
    return (long) HashedBytes.hash(bytes, batch.offset(command, at), length) << 32 | length;
  }

  private static int place(long name) {
    return (int) (name >>> 32) & REMEMBERED - 1;
  }
}
