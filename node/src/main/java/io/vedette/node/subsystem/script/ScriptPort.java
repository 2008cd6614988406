package io.vedette.node.subsystem.script;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.scripts.CachedScript;

/**
 * The interface through which scripts execute commands on their shard copy. Confined to the shard's
 * thread.
 */
public interface ScriptPort {
  /** Sends a script call to the MONITOR clients, whether or not it succeeds. */
  void feedMonitors(Execution caller);

  /** Starts a script. Its writes form one transaction until {@link #end}. */
  void begin(Execution caller);

  /** Executes a permitted command, and replicates its effects if requested. */
  void call(
      Execution x,
      Session session,
      CommandBatch batch,
      CommandSpec spec,
      long nowMs,
      boolean replicates);

  /** Whether the script's effects stay in memory, for replicas or the append-only file. */
  boolean keepsEffects();

  /** Whether all keys that a command names belong to this shard and are unlocked. */
  boolean hasKeysOf(CommandSpec spec, CommandBatch batch);

  /** Undoes what the script did, if that is possible. */
  void undo();

  /**
   * Ends the script, whether or not it succeeded.
   *
   * @return the error for the caller if the run was rolled back; otherwise null
   */
  CommandError end(Execution caller);

  /** Called when a script is cached or becomes exempt from eviction. */
  void onScriptCached(CachedScript script);

  void onScriptsFlushed();

  /** Throws on a standby, which needs the primary's scripts after a promotion. */
  void checkMayFlush(Session client);

  /** Counts a command rejected before execution; {@code spec} is null for an unknown one. */
  void rejected(CommandSpec spec, Refusal refusal);

  /**
   * Counts a script that returned an error.
   *
   * @param counted whether the error was already counted for one of its commands
   */
  void failed(CommandSpec spec, String error, boolean counted);
}
