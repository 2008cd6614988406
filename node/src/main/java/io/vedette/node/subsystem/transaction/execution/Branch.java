package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.message.CommitEffect;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.store.transaction.LockScope;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The part of a transaction's attempt that concerns one shard, as its coordinator sees it. */
public abstract sealed class Branch permits OwnBranch, RemoteBranch {

  /**
   * The size of a deletion is divided by this value, so that 2 MiB of deletions need no memory
   * reservation. Clients must be able to delete keys to free memory.
   */
  private static final int DELETION_DISCOUNT = 16;

  public final String shard;
  final boolean isExclusive;

  /** The keys that the shard has locked, or is about to, each with its position in that order. */
  private final Map<String, Integer> keys = new LinkedHashMap<>();

  // The locks that were held at the last mark.
  private int markedKeyCount;
  private boolean isWholeShardMarked;

  private Set<String> unrequestedKeys = new LinkedHashSet<>();
  private boolean isWholeShard;
  private boolean isWholeShardUnrequested;

  /** The operations of each command, in the order in which the commands were issued. */
  private final List<List<Operation>> operations = new ArrayList<>();

  private long operationBytes;
  private boolean needsMemory;

  /** Whether the lock has watched keys, which the shard must check. */
  public boolean isWatched;

  /** Whether a request for a lock waits in the shard's queue. */
  public boolean isBlocked;

  Branch(String shard, boolean isExclusive) {
    this.shard = shard;
    this.isExclusive = isExclusive;
  }

  /** Whether every lock is held and every action has its result. */
  public abstract boolean isIdle();

  /** Requests the new locks, and sends the queued actions. */
  abstract void flush();

  /** Ends the attempt on this shard without a commit. */
  public abstract void release();

  void lock(String key) {
    if (!isWholeShard && keys.putIfAbsent(key, keys.size()) == null) {
      unrequestedKeys.add(key);
    }
  }

  void lockWholeShard() {
    isWholeShardUnrequested |= !isWholeShard;
    isWholeShard = true;
  }

  Set<String> keys() {
    return keys.keySet();
  }

  /**
   * Remembers the locks that are held now. The previous mark stays if some may not be granted yet.
   */
  void markHeldLocks() {
    if (isIdle()) {
      markedKeyCount = keys.size();
      isWholeShardMarked = isWholeShard;
    }
  }

  boolean wasLockedAtMark(String key) {
    return isWholeShardMarked || keys.getOrDefault(key, markedKeyCount) < markedKeyCount;
  }

  boolean hasLockedSinceMark() {
    return !isWholeShardMarked && (isWholeShard || keys.size() > markedKeyCount);
  }

  /** Drops the effects of all commands, and keeps the locks. The branch must be idle. */
  void rollBack() {
    operations.clear();
    operationBytes = 0;
    needsMemory = false;
  }

  public boolean isWholeShard() {
    return isWholeShard;
  }

  boolean hasUnrequestedLocks() {
    return isWholeShardUnrequested || !unrequestedKeys.isEmpty();
  }

  /**
   * Returns the locks that have not been requested yet and marks them as requested; null if there
   * are none.
   */
  LockScope takeUnrequestedLocks() {
    if (!hasUnrequestedLocks()) {
      return null;
    }
    LockScope scope =
        isWholeShardUnrequested
            ? LockScope.wholeShard(isExclusive)
            : new LockScope(unrequestedKeys, isExclusive);
    isWholeShardUnrequested = false;
    unrequestedKeys = new LinkedHashSet<>();
    return scope;
  }

  /** Returns the list for the operations of a command that is issued now. */
  List<Operation> nextOperations() {
    operations.add(new ArrayList<>(1));
    return operations.getLast();
  }

  /** Counts an operation of a command, and returns the memory that the commit needs for it. */
  long count(CommitEffect effect, CommandSpec spec) {
    long bytes =
        Math.max(
            weigh(effect.operation().commands().length, spec),
            MemoryReservation.ofDecoded(effect.decodedBytes()));
    operationBytes += bytes;
    needsMemory |= spec.has(CommandFlag.DENYOOM);
    return bytes;
  }

  static long weigh(long bytes, CommandSpec spec) {
    boolean isDeletion = spec.name().equals("del") || spec.name().equals("unlink");
    return isDeletion ? bytes / DELETION_DISCOUNT : bytes;
  }

  long operationBytes() {
    return operationBytes;
  }

  /** Whether a command that is refused above {@code maxmemory} has written to this shard. */
  public boolean needsMemory() {
    return needsMemory;
  }

  public List<Operation> operations() {
    List<Operation> all = new ArrayList<>(operations.size() + 1);
    operations.forEach(all::addAll);
    return all;
  }
}
