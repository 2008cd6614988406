package io.vedette.node.proxy.script;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.keyspace.layout.HashedBytes;
import io.vedette.store.keyspace.scripts.Sha1;
import io.vedette.store.script.ScriptAccess;
import io.vedette.store.script.ScriptProof;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Caches the {@link ScriptScope} of scripts by their source or digest. Functions can be replaced,
 * so their proofs come from the masters. Confined to one event loop.
 */
public final class KnownScripts {
  /** The size of the hash table, a power of two. The table is cleared when it is half full. */
  private static final int SLOTS = 4096;

  private static final int MAX_NAME_BYTES = 2 << 20;
  private static final int DIGEST_BYTES = 40;
  private static final long FETCH_INTERVAL_MS = 1000;

  /**
   * How long a script goes directly to a coordinator after it has needed another shard. Only speed
   * depends on this: a shard that refuses a script also refuses the commands behind it.
   */
  private static final long CROSS_SHARD_MS = 1000;

  /** The argument index of the command wrapped in {@code VEDETTE FOR}. */
  private static final int WRAPPED_COMMAND_INDEX = 4;

  private enum Naming {
    SOURCE,
    DIGEST,
    FUNCTION;

    static Naming of(CommandSpec call) {
      return call.name().startsWith("evalsha")
          ? DIGEST
          : call.name().startsWith("eval") ? SOURCE : FUNCTION;
    }
  }

  private static final class Entry {
    final Naming naming;
    final byte[] name;

    /** Null until the source is known, and for a function. */
    ScriptProof proof;

    long nextFetchMs = Long.MIN_VALUE;
    long crossShardUntilMs = Long.MIN_VALUE;
    long forwardingUntilMs = Long.MIN_VALUE;

    Entry(Naming naming, byte[] name) {
      this.naming = naming;
      this.name = name;
    }
  }

  private final Entry[] entries = new Entry[SLOTS];
  private final ProvenFunctions functions = new ProvenFunctions();
  private int count;
  private int nameBytes;

  public ProvenFunctions functions() {
    return functions;
  }

  /**
   * Returns the scope of an EVAL, EVALSHA or FCALL.
   *
   * @param function the proof on which an FCALL relies; otherwise null
   */
  public ScriptScope scopeOf(
      CommandSpec spec, CommandBatch batch, int command, FunctionProof function, long nowMs) {
    Entry entry = entry(spec, batch, command, 1);
    if (entry.naming == Naming.SOURCE && entry.proof == null) {
      entry.proof = learn(entry.name);
    }
    ScriptAccess access = ScriptAccess.ANY;
    if (function != null) {
      access = function.access();
    } else if (entry.proof != null) {
      access = entry.proof.accessOf(batch, command);
    }
    if (access == ScriptAccess.DECLARED_KEYS) {
      return ScriptScope.DECLARED_KEYS;
    }
    // The time counts from the next call, so that a pipeline after a pause is not refused.
    entry.crossShardUntilMs = Math.min(entry.crossShardUntilMs, nowMs + CROSS_SHARD_MS);
    if (nowMs < entry.crossShardUntilMs) {
      return ScriptScope.CROSS_SHARD;
    }
    return access == ScriptAccess.ANY
        ? ScriptScope.UNPROVEN
        : ScriptScope.DECLARED_KEYS_AND_CHANNELS;
  }

  /** Whether one of these commands publishes, or calls a script that might. */
  public boolean mayPublish(CommandBatch batch, long nowMs) {
    for (int i = 0; i < batch.size(); i++) {
      if (mayPublish(batch, i, nowMs)) {
        return true;
      }
    }
    return false;
  }

  private boolean mayPublish(CommandBatch batch, int command, long nowMs) {
    CommandSpec spec = specAt(batch, command, 0);
    if (spec == null || spec.isInternal()) {
      return spec == null
          || batch.argumentCount(command) <= WRAPPED_COMMAND_INDEX
          || mayPublish(unwrap(batch, command), 0, nowMs);
    }
    if (!spec.runsScript()) {
      return spec.has(CommandFlag.PUBLISHES);
    }
    FunctionProof function =
        Naming.of(spec) == Naming.FUNCTION ? functions.proofOf(batch, command) : null;
    return scopeOf(spec, batch, command, function, nowMs) != ScriptScope.DECLARED_KEYS;
  }

  private static CommandBatch unwrap(CommandBatch batch, int command) {
    CommandBatch wrapped = new CommandBatch();
    for (int i = WRAPPED_COMMAND_INDEX; i < batch.argumentCount(command); i++) {
      // A proof depends only on the source and on short arguments.
      wrapped.add(batch.copy(command, i, ScriptProof.MAX_SOURCE_BYTES + 1));
    }
    wrapped.complete();
    return wrapped;
  }

  /** Returns whether the caller must now fetch the source of this call for {@link #learn}. */
  public boolean tryBeginFetch(CommandSpec spec, CommandBatch batch, int command, long nowMs) {
    if (Naming.of(spec) != Naming.DIGEST || batch.length(command, 1) != DIGEST_BYTES) {
      return false;
    }
    Entry entry = entry(spec, batch, command, 1);
    if (entry.proof != null || nowMs < entry.nextFetchMs) {
      return false;
    }
    entry.nextFetchMs = nowMs + FETCH_INTERVAL_MS;
    return true;
  }

  /** Analyzes a script for the calls by its digest. */
  public ScriptProof learn(byte[] source) {
    byte[] digest = RespArrayBuilder.bytes(Sha1.hex(source, 0, source.length));
    Entry entry = entry(Naming.DIGEST, digest, 0, digest.length);
    if (entry.proof == null) {
      entry.proof = ScriptProof.ofScript(source);
    }
    return entry.proof;
  }

  /**
   * Records that scripts among these commands have used undeclared keys or channels of other
   * shards.
   */
  public void markCrossShard(CommandBatch batch) {
    forEachScript(batch, entry -> entry.crossShardUntilMs = Long.MAX_VALUE);
  }

  /** Records that a master has forwarded messages of these commands to another shard. */
  public void markForwarding(CommandBatch batch) {
    forEachScript(batch, entry -> entry.forwardingUntilMs = Long.MAX_VALUE);
  }

  /** Whether a master has recently forwarded messages of this script. */
  public boolean checkForwarding(CommandSpec spec, CommandBatch batch, int command, long nowMs) {
    Entry entry = entry(spec, batch, command, 1);
    entry.forwardingUntilMs = Math.min(entry.forwardingUntilMs, nowMs + CROSS_SHARD_MS);
    return nowMs < entry.forwardingUntilMs;
  }

  private void forEachScript(CommandBatch batch, Consumer<Entry> action) {
    for (int command = 0; command < batch.size(); command++) {
      int at = specAt(batch, command, 0).isInternal() ? WRAPPED_COMMAND_INDEX : 0;
      // A request can also have a preface and an EXEC, which name no script.
      if (batch.argumentCount(command) > at + 2
          && specAt(batch, command, at) instanceof CommandSpec spec
          && spec.runsScript()) {
        action.accept(entry(spec, batch, command, at + 1));
      }
    }
  }

  private static CommandSpec specAt(CommandBatch batch, int command, int at) {
    return CommandTable.standard()
        .find(batch.bytes(), batch.offset(command, at), batch.length(command, at));
  }

  private Entry entry(CommandSpec spec, CommandBatch batch, int command, int at) {
    // A truncated source is still too long to be proven.
    int length = Math.min(batch.length(command, at), ScriptProof.MAX_SOURCE_BYTES + 1);
    return entry(Naming.of(spec), batch.bytes(), batch.offset(command, at), length);
  }

  private Entry entry(Naming naming, byte[] bytes, int offset, int length) {
    if (count == SLOTS / 2 || nameBytes > MAX_NAME_BYTES) {
      Arrays.fill(entries, null);
      count = 0;
      nameBytes = 0;
    }
    int slot = HashedBytes.hash(bytes, offset, length) & SLOTS - 1;
    for (; entries[slot] != null; slot = slot + 1 & SLOTS - 1) {
      Entry entry = entries[slot];
      if (entry.naming == naming
          && Arrays.equals(entry.name, 0, entry.name.length, bytes, offset, offset + length)) {
        return entry;
      }
    }
    count++;
    nameBytes += length;
    entries[slot] = new Entry(naming, Arrays.copyOfRange(bytes, offset, offset + length));
    return entries[slot];
  }
}
