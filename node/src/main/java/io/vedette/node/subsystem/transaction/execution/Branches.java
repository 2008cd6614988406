package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.ActionResult.Executed;
import io.vedette.node.subsystem.transaction.message.CommitEffect;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.store.transaction.Operation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The branches of one attempt of a transaction, and the effects that they have collected. */
public final class Branches {
  private final TransactionContext context;
  private final Attempt attempt;
  private final TransactionSteps steps;
  private final MemoryReservation memory;
  private final OwnBranch own;

  private final SortedMap<String, Branch> all = new TreeMap<>();

  private final Map<String, RemoteBranch> remote = new LinkedHashMap<>();
  private long timeMs;
  private long commandBytes;
  private long effectBytes;
  private boolean hasChanges;

  public Branches(
      TransactionContext context,
      Attempt attempt,
      TransactionSteps steps,
      MemoryReservation memory) {
    this.context = context;
    this.attempt = attempt;
    this.steps = steps;
    this.memory = memory;
    this.own = new OwnBranch(context, attempt);
    all.put(own.shard, own);
  }

  /** Returns the Unix time that decides expiry on all shards; 0 until it is set. */
  public long timeMs() {
    return timeMs;
  }

  public void setTimeMs(long unixMs) {
    timeMs = unixMs;
  }

  public OwnBranch own() {
    return own;
  }

  /** Returns a shard's branch, and creates it if necessary. The caller must then lock something. */
  Branch of(String shard) {
    Branch branch = all.get(shard);
    if (branch == null) {
      RemoteBranch created = new RemoteBranch(context, attempt, shard, this::timeMs);
      remote.put(shard, created);
      all.put(shard, created);
      return created;
    }
    return branch;
  }

  /** Locks a key at the next flush, and returns the branch of its shard. */
  Branch lock(String key) {
    Branch branch = of(steps.ownerOf(key));
    branch.lock(key);
    return branch;
  }

  /** Adds the locks that an earlier attempt needed. */
  public void lockAllOf(Branches earlier) {
    for (Branch branch : earlier.all.values()) {
      branch.keys().forEach(this::lock);
      if (branch.isWholeShard()) {
        of(branch.shard).lockWholeShard();
      }
    }
  }

  /** Returns a participant's branch; null if the shard is not a participant. */
  public RemoteBranch find(String shard) {
    return remote.get(shard);
  }

  public Collection<RemoteBranch> participants() {
    return remote.values();
  }

  public Collection<Branch> all() {
    return all.values();
  }

  public void flush() {
    all.values().forEach(Branch::flush);
  }

  public boolean isIdle() {
    return !any(branch -> !branch.isIdle());
  }

  public boolean any(Predicate<Branch> condition) {
    for (Branch branch : all.values()) {
      if (condition.test(branch)) {
        return true;
      }
    }
    return false;
  }

  /** Requests a heartbeat from each participant, and returns whether one of them is busy. */
  public boolean probeParticipants() {
    remote.keySet().forEach(context.peers::probe);
    return remote.keySet().stream().anyMatch(context.peers::isBusy);
  }

  void markHeldLocks() {
    all.values().forEach(Branch::markHeldLocks);
  }

  /** Drops the effects of all commands, and keeps the locks. All branches must be idle. */
  void rollBack() {
    all.values().forEach(Branch::rollBack);
    commandBytes = 0;
    effectBytes = 0;
    hasChanges = false;
  }

  /** Reserves memory for a command that waits to be sent to a participant. */
  void countCommand(RemoteBranch branch, TransactionCommand command, long inputBytes) {
    long bytes = Branch.weigh(command.call().argumentBytes(), command.spec()) + inputBytes;
    branch.countCommand(bytes);
    commandBytes += bytes;
    memory.cover(commandBytes);
  }

  /**
   * Records the effects of a command whose keys are all on one shard.
   *
   * @param operations from {@link Branch#nextOperations}
   */
  void record(Branch branch, List<Operation> operations, Executed result, CommandSpec spec) {
    hasChanges |= result.hasChanges();
    for (CommitEffect effect : result.effects()) {
      operations.add(effect.operation());
      effectBytes += branch.count(effect, spec);
    }
    memory.cover(effectBytes);
  }

  /** Records one effect of a command that was issued last. */
  void record(Branch branch, CommitEffect effect, boolean isChange, CommandSpec spec) {
    record(
        branch,
        branch.nextOperations(),
        new Executed(null, List.of(effect), isChange, List.of()),
        spec);
  }

  /** Whether a command has changed data or published a message. */
  public boolean hasChanges() {
    return hasChanges;
  }

  void markChanged() {
    hasChanges = true;
  }
}
