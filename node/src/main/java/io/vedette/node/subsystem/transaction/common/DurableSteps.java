package io.vedette.node.subsystem.transaction.common;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetCondition.Confirmed;
import io.vedette.node.engine.wait.OffsetCondition.MajorityDurable;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.ReplicatedStream;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.engine.wait.Waits;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.Refusal;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Holds the next step of each transaction until its part of the replication stream is durable
 * enough. Confined to the shard's thread.
 *
 * <p>A record of two-phase commit must survive whatever the other shards' records survive,
 * regardless of the client's policy, so it waits without a time limit for {@link MajorityDurable}.
 * A reply waits for the client's policy, and only for as long as the client does.
 */
public final class DurableSteps {
  private static final OffsetCondition MAJORITY = new MajorityDurable();

  private record Step(OffsetCondition condition, Runnable action) {}

  private final ShardCopyContext copy;
  private final ReplicatedStream stream;
  private final Waits waits;

  /** The steps that wait, by the number of their {@link WaiterId}. */
  private final Map<Long, Step> waiting = new HashMap<>();

  private final ArrayDeque<Step> ready = new ArrayDeque<>();
  private long lastNumber;

  DurableSteps(ShardCopyContext copy, ReplicatedStream stream) {
    this.copy = copy;
    this.stream = stream;
    this.waits = stream.waits();
    waits.register(WaiterId.Owner.TRANSACTION, this::onResult);
  }

  public boolean isEmpty() {
    return waiting.isEmpty() && ready.isEmpty();
  }

  /** Whether the step that follows a record of two-phase commit has not run yet. */
  public boolean hasRecords() {
    return Stream.concat(waiting.values().stream(), ready.stream())
        .anyMatch(step -> step.condition == MAJORITY);
  }

  /** Waits until a majority has everything that was written so far. */
  public void awaitMajority(Runnable action) {
    await(new Step(MAJORITY, action), stream.writtenOffset(), OffsetWait.NO_DEADLINE, false);
  }

  /**
   * Like {@link #awaitMajority}, but requests no acknowledgment before the next tick, because no
   * client is waiting.
   */
  public void awaitMajorityLazily(Runnable action) {
    await(new Step(MAJORITY, action), stream.writtenOffset(), OffsetWait.NO_DEADLINE, true);
  }

  /**
   * Returns a task that runs the action once everything written so far meets a policy. It does so
   * at once if it can, and never after the deadline.
   *
   * @param wrote whether {@code appendfsync always} applies too
   */
  public Runnable afterPolicy(
      ConfirmPolicy policy, boolean wrote, long deadlineMs, Runnable action) {
    OffsetCondition condition = new Confirmed(policy, wrote && copy.state().awaitsFsync());
    long offset = stream.writtenOffset();
    return () -> {
      if (waits.isMet(condition, offset)) {
        action.run();
      } else {
        await(new Step(condition, action), offset, deadlineMs, false);
      }
    };
  }

  /** Runs the action once a policy allows a reply to a read, and never after the deadline. */
  public void awaitReadable(ConfirmPolicy policy, long deadlineMs, Runnable action) {
    if (policy == ConfirmPolicy.NO || copy.state().isReplica()) {
      // Without confirmations, a read may show writes that the kernel does not have yet.
      // A standby has only writes that the primary has confirmed.
      action.run();
    } else {
      afterPolicy(policy, false, deadlineMs, action).run();
    }
  }

  private void await(Step step, long offset, long deadlineMs, boolean isLazy) {
    WaiterId waiter = WaiterId.withoutSession(WaiterId.Owner.TRANSACTION, ++lastNumber);
    waiting.put(lastNumber, step);
    waits.await(
        new OffsetWait(waiter, offset, step.condition, deadlineMs, isLazy),
        copy.clock().monotonicMs());
  }

  private void onResult(WaitResult result) {
    Step step = waiting.remove(result.request().waiter().number());
    if (result.outcome() == WaitResult.Outcome.MET) {
      ready.add(step);
    }
  }

  public boolean hasReady() {
    return !ready.isEmpty();
  }

  /** Runs the steps that are ready; returns whether there were any. */
  public boolean runReady() {
    boolean hasReady = hasReady();
    while (hasReady()) {
      ready.remove().action.run();
    }
    return hasReady;
  }

  /** Returns why a record written now might not become durable; null if it would. */
  public Refusal refusal(String shard) {
    boolean isOnline = stream.quorum().isMajorityOnline();
    if (isOnline && stream.quorum().canMajorityFsync()) {
      return null;
    }
    stream.quorum().markNeeded();
    return TransactionErrors.retry(
        shard
            + (isOnline
                ? " has no complete append-only file on a majority of its copies"
                : " has too few connected replicas for a majority"));
  }

  /** Requests acknowledgments and an fsync for all steps that wait. */
  public void repeatRequests() {
    waits.repeatRequests(WaiterId.Owner.TRANSACTION);
  }

  /** Drops all steps without running them. */
  public void clear() {
    waits.cancel(waiter -> waiter.owner() == WaiterId.Owner.TRANSACTION);
    waiting.clear();
    ready.clear();
  }
}
