package io.vedette.node.subsystem.transaction.isolation;

import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Connects the script engine to the cross-shard transactions whose scripts it runs. Confined to the
 * shard's thread.
 */
public final class TransactionScripts {
  private Supplier<Runnable> suspender = () -> () -> {};
  private Predicate<Boolean> killer = _ -> false;
  private ScriptHost host;

  /** Returns the transaction whose commands are running; null if there is none. */
  public ScriptHost host() {
    return host;
  }

  public void setHost(ScriptHost running) {
    host = running;
  }

  /**
   * Sets the engine's function that sets the running script aside, and returns how to resume it.
   */
  public void setSuspender(Supplier<Runnable> engine) {
    suspender = engine;
  }

  /** Frees the engine for other scripts. The returned action resumes the current transaction. */
  public Runnable suspend() {
    ScriptHost suspended = host;
    Runnable resumeScript = suspender.get();
    host = null;
    return () -> {
      host = suspended;
      resumeScript.run();
    };
  }

  public void setKiller(Predicate<Boolean> coordinator) {
    killer = coordinator;
  }

  /**
   * Stops the oldest paused script that has run for a while, and returns whether there is one.
   *
   * @param isEval false to stop a function
   */
  public boolean tryKill(boolean isEval) {
    return killer.test(isEval);
  }
}
