package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Wounded;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockScope;

/**
 * A transaction's lock on its coordinator. It exists only in memory, because the coordinator's
 * writes and the commit record form one entry of its replication stream.
 */
public final class OwnBranch extends Branch {
  private final TransactionContext context;
  private final Attempt attempt;
  private LockQueue.Request waiting;

  OwnBranch(TransactionContext context, Attempt attempt) {
    super(context.shard(), attempt.isExclusive());
    this.context = context;
    this.attempt = attempt;
  }

  @Override
  public boolean isIdle() {
    return waiting == null && !hasUnrequestedLocks();
  }

  @Override
  void flush() {
    LockScope scope = waiting == null ? takeUnrequestedLocks() : null;
    if (scope == null) {
      return;
    }
    if (context.isFree(attempt.id(), attempt.timestamp(), scope)) {
      acquire(scope);
      return;
    }
    waiting =
        context.queue.addLock(
            attempt.id(),
            attempt.timestamp(),
            scope,
            () -> {
              waiting = null;
              isBlocked = false;
              acquire(scope);
              attempt.post().accept(new TransactionEvent.OwnLockChanged());
            },
            () -> {
              isBlocked = true;
              attempt.post().accept(new TransactionEvent.OwnLockChanged());
            });
  }

  private void acquire(LockScope scope) {
    context.lock(
        attempt.id(),
        shard,
        scope,
        attempt.timestamp(),
        () ->
            attempt.post().accept(new TransactionEvent.Received(shard, new Wounded(attempt.id()))));
  }

  @Override
  public void release() {
    if (waiting != null) {
      context.queue.remove(waiting);
      waiting = null;
    }
    if (context.locks.get(attempt.id()) != null) {
      context.unlock(attempt.id());
      context.post(context.commands::serveBlocked);
    }
  }
}
