package io.vedette.node.subsystem.transaction;

import io.vedette.node.subsystem.transaction.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.PeerMessage.Locking;
import io.vedette.node.subsystem.transaction.PeerMessage.Prepare;
import io.vedette.node.subsystem.transaction.PeerMessage.Prepared;
import io.vedette.node.subsystem.transaction.TransactionPlan.Share;
import io.vedette.store.command.CommandError;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockScope;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Acquires the locks and values for one attempt of a transaction, one shard at a time.
 *
 * <p>The first round waits for its locks in shard order, which prevents deadlock. Later rounds add
 * keys that a script turned out to need. They keep the locks already held, so that the script sees
 * the same data again, and therefore must not wait. The coordinator's own lock exists only in
 * memory, because its writes and the commit record form one entry of its stream.
 */
final class TransactionLocks {
  /**
   * The size of shipped values above which a participant may ask to coordinate instead. Shipping
   * less is cheaper than that retry.
   */
  private static final long MIN_REDIRECT_BYTES = 64 * 1024;

  private final TransactionContext context;
  private final String id;
  private final ClientCall call;
  private final int members;
  private final ArrayDeque<String> remaining = new ArrayDeque<>();
  private final Set<String> participants = new LinkedHashSet<>();
  private final RemoteKeyspace remote = new RemoteKeyspace();
  private final Set<DatabaseKey> placeholders = new HashSet<>();
  private final Set<String> fullShards = new HashSet<>();
  private final Set<KeyQuery> asked = new HashSet<>();

  /** The size of the commit that each participant has reserved memory for, or is being asked to. */
  private final Map<String, Long> commitBytes = new HashMap<>();

  private final Set<String> unreserved = new HashSet<>();
  private List<KeyQuery> queries = List.of();
  private TransactionPlan plan;
  private boolean isFirstRound;
  private LockQueue.Request ownRequest;

  /** The shard whose lock is being acquired; null between rounds. */
  private String awaited;

  TransactionLocks(TransactionContext context, String id, TransactionBatch batch) {
    this.context = context;
    this.id = id;
    this.call = batch.call();
    this.members = batch.members().size();
  }

  /** Begins a round that acquires what the plan needs and this attempt does not have yet. */
  void beginRound(TransactionPlan next, Set<KeyQuery> needed) {
    // Repeat the key counts with every request, because shipping a key can delete it as expired.
    queries = needed.stream().filter(each -> each.isCount() || !asked.contains(each)).toList();
    boolean hasNewQuery = asked.addAll(needed);
    isFirstRound = plan == null;
    plan = next;
    for (String shard : plan.shards()) {
      if (isFirstRound
          || !shard.equals(context.shard())
              && (hasNewQuery || unreserved.contains(shard) || !missingValues(shard).isEmpty())) {
        remaining.add(shard);
      }
    }
  }

  /**
   * Returns whether a participant has memory for a commit of this size. If it has not been asked
   * yet, the next round does so.
   */
  boolean hasMemoryFor(String shard, long bytes) {
    if (bytes <= commitBytes.getOrDefault(shard, MemoryReservation.FREE_BYTES)) {
      return true;
    }
    // Reserve a margin, because the next run may produce a little more, for example other random
    // elements.
    commitBytes.put(shard, bytes + bytes / 16);
    unreserved.add(shard);
    return false;
  }

  private Map<DatabaseKey, Boolean> missingValues(String shard) {
    Map<DatabaseKey, Boolean> missing = new LinkedHashMap<>(plan.shareOf(shard).values());
    missing
        .entrySet()
        .removeIf(
            each ->
                remote.contains(each.getKey())
                    && !remote.listedOnly().contains(each.getKey())
                    && (each.getValue() || !placeholders.contains(each.getKey())));
    return missing;
  }

  /**
   * Asks for the next lock.
   *
   * @param ownGranted run later, when the coordinator's own lock is held
   * @return false if the round is complete
   */
  boolean requestNext(int handovers, Runnable ownGranted) {
    awaited = remaining.poll();
    if (awaited == null) {
      return false;
    }
    LockScope scope = plan.scopeOf(awaited);
    if (awaited.equals(context.shard())) {
      ownRequest =
          context.queue.addLock(
              scope,
              () -> {
                lockOwn(scope);
                context.post(ownGranted);
              });
      return true;
    }
    boolean isHeld = !participants.add(awaited);
    Locking locking = isFirstRound ? Locking.WAIT : isHeld ? Locking.EXTEND : Locking.TRY;
    Map<DatabaseKey, Boolean> ship = missingValues(awaited);
    ship.forEach(
        (key, isType) -> {
          if (isType) {
            placeholders.add(key);
          } else {
            placeholders.remove(key);
          }
        });
    String token = plan.shareOf(awaited).isWatched() && !isHeld ? call.request().watchToken() : "";
    long redirectAbove = ship.isEmpty() ? Long.MAX_VALUE : redirectAboveBytes();
    if (unreserved.remove(awaited)) {
      redirectAbove = -commitBytes.get(awaited);
    }
    context.peers.send(
        awaited,
        new Prepare(
            id, scope, locking, call.policy(), ship, redirectAbove, token, handovers, queries));
    return true;
  }

  private long redirectAboveBytes() {
    if (!isFirstRound || !call.request().mayRedirect()) {
      return Long.MAX_VALUE;
    }
    Share own = plan.shareOf(context.shard());
    long ownBytes =
        own == null ? 0 : ValueShipping.memoryBytes(context.copy.keyspace(), own.values().keySet());
    return Math.max(members * MIN_REDIRECT_BYTES, ownBytes);
  }

  private void lockOwn(LockScope scope) {
    context.locks.put(new Lock(id, context.shard(), 0, scope, false));
  }

  /**
   * Locks the coordinator's keys again after a rollback. It also locks the undeclared keys that the
   * run wrote, because such a key, for example a counter, may decide which keys the next run needs.
   */
  void relockOwn(Lock before, List<DatabaseKey> written) {
    if (before != null && before.scope().isWholeShard()) {
      lockOwn(before.scope());
      return;
    }
    Set<String> keys = new LinkedHashSet<>(before == null ? Set.of() : before.scope().keys());
    written.forEach(key -> keys.add(key.name()));
    if (!keys.isEmpty()) {
      lockOwn(new LockScope(keys, !written.isEmpty() || before.scope().isExclusive()));
    }
  }

  /** Extends the coordinator's lock to its whole shard; returns false if it would have to wait. */
  boolean tryLockOwnShard(boolean isExclusive) {
    LockScope scope = LockScope.wholeShard(isExclusive);
    if (context.locks.conflicts(scope, lock -> !lock.id().equals(id))) {
      return false;
    }
    lockOwn(scope);
    return true;
  }

  boolean awaits(String shard) {
    return shard.equals(awaited);
  }

  String awaited() {
    return awaited;
  }

  void onPrepared(String shard, Prepared vote) {
    remote.addValues(vote.values());
    if (vote.listing() != null) {
      remote.addListing(shard, vote.listing());
    } else if (!queries.isEmpty()) {
      throw new CommandError(
          "ERR This script needs all shards and was not executed, because "
              + shard
              + " runs an earlier release. Finish the upgrade first.");
    }
    if (vote.lacksMemory()) {
      fullShards.add(shard);
    }
  }

  /** Returns the other shards that were asked for a lock. */
  Set<String> participants() {
    return participants;
  }

  RemoteKeyspace remote() {
    return remote;
  }

  Set<String> fullShards() {
    return fullShards;
  }

  /** Releases all locks but those of the given participants. */
  void releaseExcept(Collection<String> kept) {
    if (ownRequest != null) {
      context.queue.remove(ownRequest);
    }
    if (context.locks.get(id) != null) {
      context.unlock(id);
      context.post(context.commands::serveBlocked);
    }
    for (String shard : participants) {
      if (!kept.contains(shard)) {
        context.peers.send(shard, new Abort(id));
      }
    }
    participants.retainAll(kept);
    remote.clear();
  }
}
