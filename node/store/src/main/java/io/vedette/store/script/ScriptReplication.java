package io.vedette.store.script;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.scripts.ScriptCache;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Encodes changes to the script cache in the replication stream, so that EVALSHA still works after
 * a failover. They are sent as arguments of {@code REPLCONF capa}, because Redis and earlier
 * Vedette releases ignore unknown capabilities.
 */
public final class ScriptReplication {
  private static final byte[] EVALUATED = word("vedette-script:");
  private static final byte[] KEPT = word("vedette-kept-script:");
  private static final byte[] NONE = word("vedette-no-scripts");

  /** The command that flushes the script cache. */
  public static final byte[] FORGOTTEN = command(NONE);

  private ScriptReplication() {}

  /** Returns the command that caches a script or exempts it from eviction. */
  public static byte[] of(CachedScript script) {
    byte[] head = script.isKept() ? KEPT : EVALUATED;
    byte[] scriptUpdate = Arrays.copyOf(head, head.length + script.source().length);
    System.arraycopy(script.source(), 0, scriptUpdate, head.length, script.source().length);
    return command(scriptUpdate);
  }

  private static byte[] command(byte[] scriptUpdate) {
    return CommandText.ofBytes(word("REPLCONF"), word("capa"), scriptUpdate);
  }

  private static byte[] word(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Applies a {@code REPLCONF} of three arguments if it changes the script cache. */
  public static void take(CommandBatch batch, int command, Keyspace keyspace) {
    int offset = batch.offset(command, 2);
    int end = offset + batch.length(command, 2);
    byte[] bytes = batch.bytes();
    ScriptCache scripts = keyspace.scripts();
    if (Arrays.equals(NONE, 0, NONE.length, bytes, offset, end)) {
      scripts.clear();
    } else if (startsWith(EVALUATED, bytes, offset, end)) {
      learn(scripts, bytes, offset + EVALUATED.length, end, false);
    } else if (startsWith(KEPT, bytes, offset, end)) {
      learn(scripts, bytes, offset + KEPT.length, end, true);
    }
  }

  /** Returns the script that a REPLCONF announces; empty if it is about something else. */
  public static Optional<CachedScript> scriptOf(CommandBatch batch, int command) {
    if (batch.argumentCount(command) != 3) {
      return Optional.empty();
    }
    byte[] scriptUpdate = batch.copy(command, 2, Integer.MAX_VALUE);
    boolean kept = startsWith(KEPT, scriptUpdate, 0, scriptUpdate.length);
    if (!kept && !startsWith(EVALUATED, scriptUpdate, 0, scriptUpdate.length)) {
      return Optional.empty();
    }
    int from = kept ? KEPT.length : EVALUATED.length;
    return Optional.of(
        new CachedScript(Arrays.copyOfRange(scriptUpdate, from, scriptUpdate.length), kept));
  }

  /** Adds a script to a cache, or exempts it from eviction; returns whether the cache changed. */
  public static boolean learn(ScriptCache scripts, CachedScript script) {
    return learn(scripts, script.source(), 0, script.source().length, script.isKept());
  }

  private static boolean startsWith(byte[] head, byte[] bytes, int from, int to) {
    return to - from >= head.length
        && Arrays.equals(head, 0, head.length, bytes, from, from + head.length);
  }

  private static boolean learn(ScriptCache scripts, byte[] bytes, int from, int to, boolean kept) {
    CachedScript known = scripts.findSource(bytes, from, to - from);
    if (known == null) {
      scripts.add(Arrays.copyOfRange(bytes, from, to), kept);
    } else if (kept && !known.isKept()) {
      scripts.keep(known);
    } else {
      return false;
    }
    return true;
  }
}
