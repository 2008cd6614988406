package io.vedette.node.subsystem.script;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.CachedScript;

/**
 * The interface through which scripts execute commands on their shard copy. Confined to the shard's
 * thread.
 */
public interface ScriptPort {
  /** Shows a call of a script to who watches, whether it succeeds or not. */
  void feedMonitors(Execution caller);

  /** A script begins: what its commands change belongs together until {@link #end}. */
  void begin(Execution caller);

  /** Executes a command that may run, and has replicas hear of its changes if they are to. */
  void call(
      Execution x,
      Session session,
      CommandBatch batch,
      CommandSpec spec,
      long nowMs,
      boolean replicates);

  /** Whether all keys that a command names belong to this shard and are unlocked. */
  boolean hasKeysOf(CommandSpec spec, CommandBatch batch);

  /** Undoes what the script did, if that is possible. */
  void undo();

  /**
   * The script ended, however it did.
   *
   * @return what its caller hears if all of it was in vain; null if not
   */
  CommandError end(Execution caller);

  /** A script became known, or is to stay from now on. */
  void onScriptCached(CachedScript script);

  /** All scripts were forgotten. */
  void onScriptsFlushed();

  /** A command was refused before its execution; null if it is unknown. */
  void rejected(CommandSpec spec, String error);

  /**
   * A script answers an error.
   *
   * @param counted whether a command of the script had been counted with it
   */
  void failed(CommandSpec spec, String error, boolean counted);
}
