package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.resp.UndeclaredKeysError;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockScope;
import io.vedette.store.transaction.LockTable;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps a command from starting while a key that it names is locked.
 *
 * <p>A client with its own connection waits in place. On a connection that a proxy's clients share,
 * waiting would block all of them, so the command is refused with {@link ProxyCommands#LOCKED} and
 * the proxy sends it again later. Confined to the shard's thread.
 */
final class LockedKeyCheck implements TransactionHooks.Admission {
  private final CopyState state;
  private final LockTable locks;
  private final LockQueue queue;
  private final WriteStream stream;
  private final Clients clients;
  private final Consumer<ClientInputQueue> resume;
  private final Map<Session, LockQueue.Request> waiting = new IdentityHashMap<>();

  LockedKeyCheck(ShardCopyContext copy, WriteStream stream, LockQueue queue) {
    this.locks = copy.keyspace().locks();
    this.state = copy.state();
    this.queue = queue;
    this.stream = stream;
    this.clients = copy.clients();
    this.resume = copy.ports().resume();
    clients.onLeave(this::stopWaiting);
  }

  @Override
  public boolean isNeeded() {
    return !locks.isEmpty() || !waiting.isEmpty();
  }

  /**
   * Whether several clients of a proxy share the connection. A connection that watches keys serves
   * only one client.
   */
  private static boolean isShared(Session session, CommandSpec spec) {
    return session.proxy() != null
        && session.proxy().retriesLockedKeys()
        && session.watches().size() == 0
        && !(spec != null && spec.name().equals("watch"));
  }

  @Override
  public boolean tryQueue(Session session, CommandSpec spec, CommandBatch batch, int command) {
    LockScope scope = isShared(session, spec) ? null : lockedScope(session, spec, batch, command);
    LockQueue.Request request = waiting.get(session);
    if (request != null && (scope == null || request.isGranted())) {
      stopWaiting(session);
    }
    if (scope != null && !waiting.containsKey(session)) {
      waiting.put(session, queue.addReservation(scope, () -> resume(session)));
    }
    return scope != null;
  }

  private void resume(Session session) {
    ClientInputQueue client = clients.of(session);
    if (client != null) {
      resume.accept(client);
    }
  }

  private void stopWaiting(Session session) {
    LockQueue.Request request = waiting.remove(session);
    if (request != null) {
      queue.remove(request);
    }
  }

  @Override
  public Refusal refusal(Session session, CommandSpec spec, CommandBatch batch, int command) {
    LockScope scope = isShared(session, spec) ? lockedScope(session, spec, batch, command) : null;
    if (scope == null) {
      return null;
    }
    List<byte[]> keys = scope.keys().stream().map(RespArrayBuilder::bytes).toList();
    return scope.isWholeShard()
        ? Refusal.of(ErrorCode.LOCKED, "")
        : UndeclaredKeysError.of(ErrorCode.LOCKED, keys);
  }

  @Override
  public boolean isLocked(Session session, CommandSpec spec, CommandBatch batch, int command) {
    return lockedScope(session, spec, batch, command) != null;
  }

  /** Returns all keys that a command needs if any of them is locked; otherwise null. */
  private LockScope lockedScope(
      Session session, CommandSpec spec, CommandBatch batch, int command) {
    if (spec == null || locks.isEmpty() || stream.isReplica()) {
      return null;
    }
    if (spec.isForAllKeys()
        && !spec.isWrite()
        && session.proxy() != null
        && session.transaction() == null) {
      // A client may already have the reply of a transaction that is only prepared here.
      return locks.hasPreparedLock() ? LockScope.wholeShard(true) : null;
    }
    Needs needs = new Needs();
    Transaction transaction = session.transaction();
    if (transaction == null) {
      needs.add(spec, batch, command);
    } else if (spec.name().equals(Transaction.EXEC)) {
      // A client may already have the reply of a transaction that has yet to change a watched key.
      session.watches().names().forEach(key -> needs.keys.add(RespArrayBuilder.text(key)));
      CommandBatch queued = transaction.commands();
      for (int i = 0; i < queued.size(); i++) {
        needs.add(transaction.spec(i), queued, i);
      }
    }
    if (!needs.isWholeShard && needs.keys.isEmpty()) {
      return null;
    }
    LockScope scope =
        needs.isWholeShard ? LockScope.wholeShard(true) : new LockScope(needs.keys, needs.writes);
    return locks.conflicts(scope) ? scope : null;
  }

  private final class Needs {
    private final Set<String> keys = new LinkedHashSet<>();
    private boolean writes;
    private boolean isWholeShard;

    void add(CommandSpec spec, CommandBatch batch, int command) {
      if (spec.isInternal() || !spec.accepts(batch.argumentCount(command))) {
        return;
      }
      writes |= spec.mayReplicate();
      isWholeShard |= spec.isWrite() && spec.isForAllKeys();
      keys.addAll(TransactionCommand.keysOf(spec, batch, command));
    }
  }
}
