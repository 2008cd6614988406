package io.vedette.node.proxy.client;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.keyspace.layout.HashedBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Remembers the scripts and functions that have accessed undeclared keys on other shards, so that
 * later calls go directly to a transaction coordinator. A false positive only makes a call slower.
 * It also counts the first calls of each script, which may still turn out to be such a script.
 * Confined to one event loop.
 */
public final class CrossShardScripts {
  /**
   * The size of the table; must be a power of two. On a collision, the newer script replaces the
   * older one.
   */
  private static final int REMEMBERED = 4096;

  /** A script is forgotten after this many consecutive calls without undeclared keys. */
  private static final byte MAX_LOCAL_CALLS = 100;

  /**
   * A script is new for this many calls. The first may only return NOSCRIPT, or find nothing to do.
   */
  private static final byte NEW_CALLS = 8;

  private static final byte[] CARRIER = ProxyCommands.VEDETTE.getBytes(StandardCharsets.US_ASCII);

  /** The argument index of the command wrapped in {@link ProxyCommands#FOR}. */
  private static final int WRAPPED_COMMAND_INDEX = 4;

  private final long[] names = new long[REMEMBERED];
  private final byte[] callsLeft = new byte[REMEMBERED];

  private final long[] seenNames = new long[REMEMBERED];
  private final byte[] seenCalls = new byte[REMEMBERED];

  /** Whether the command calls a script that has not yet shown that it stays on its shard. */
  public boolean isNew(CommandBatch batch, int command) {
    long name = name(batch, command);
    return seenNames[place(name)] != name || seenCalls[place(name)] < NEW_CALLS;
  }

  /** Returns the action that counts a call, to be run when it is answered. */
  public Runnable counter(CommandBatch batch, int command) {
    long name = name(batch, command);
    return () -> {
      int place = place(name);
      seenCalls[place] =
          (byte) (seenNames[place] == name ? Math.min(NEW_CALLS, seenCalls[place] + 1) : 1);
      seenNames[place] = name;
    };
  }

  /** Whether the command calls a script that is known to need keys on other shards. */
  public boolean has(CommandBatch batch, int command) {
    long name = name(batch, command);
    return names[place(name)] == name;
  }

  /**
   * Records that a coordinator has executed commands with scripts.
   *
   * @param usedUndeclaredKeys whether they accessed undeclared keys
   */
  public void recordExecution(CommandBatch batch, boolean usedUndeclaredKeys) {
    for (int command = 0; command < batch.size(); command++) {
      if (batch.argumentCount(command) > 1) {
        long name = name(batch, command);
        int place = place(name);
        if (usedUndeclaredKeys) {
          names[place] = name;
          callsLeft[place] = MAX_LOCAL_CALLS;
        } else if (names[place] == name && --callsLeft[place] == 0) {
          names[place] = 0;
        }
      }
    }
  }

  /** Hashes the script's source, its digest or the function's name. */
  private static long name(CommandBatch batch, int command) {
    byte[] bytes = batch.bytes();
    int first = batch.offset(command, 0);
    boolean isWrapped =
        batch.argumentCount(command) > WRAPPED_COMMAND_INDEX + 1
            && Arrays.equals(
                CARRIER, 0, CARRIER.length, bytes, first, first + batch.length(command, 0));
    int at = isWrapped ? WRAPPED_COMMAND_INDEX + 1 : 1;
    int length = batch.length(command, at);
    return (long) HashedBytes.hash(bytes, batch.offset(command, at), length) << 32 | length;
  }

  private static int place(long name) {
    return (int) (name >>> 32) & REMEMBERED - 1;
  }
}
