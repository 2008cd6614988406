package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.subsystem.pubsub.HeldMessages;
import io.vedette.store.transaction.LockQueue;

/**
 * Creates the objects that isolate ordinary commands from cross-shard transactions: lock waits, key
 * access checks and rollback. Every shard copy has them; outside a cluster no key is ever locked.
 */
public final class KeyIsolation {
  private final SpeculativeExecution speculation;
  private final KeyAccessGuard guard;
  private final LockQueue queue;
  private final LockedKeyCheck admission;
  private final HeldMessages messages;
  private final TransactionScripts scripts = new TransactionScripts();

  /** The copy's state must be bound. */
  public KeyIsolation(ShardCopyContext copy, WriteStream stream, HeldMessages messages) {
    this.messages = messages;
    this.speculation = new SpeculativeExecution(copy, stream, messages);
    this.guard = new KeyAccessGuard(copy, stream, speculation);
    this.queue = new LockQueue(copy.keyspace().locks());
    this.admission = new LockedKeyCheck(copy, stream, queue);
  }

  /** Returns the engine's view of these objects. */
  public TransactionHooks hooks() {
    return new TransactionHooks(admission, guard, speculation);
  }

  public SpeculativeExecution speculation() {
    return speculation;
  }

  public KeyAccessGuard guard() {
    return guard;
  }

  public LockQueue queue() {
    return queue;
  }

  public TransactionScripts scripts() {
    return scripts;
  }

  public HeldMessages messages() {
    return messages;
  }
}
