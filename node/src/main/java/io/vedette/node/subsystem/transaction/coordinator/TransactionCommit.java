package io.vedette.node.subsystem.transaction.coordinator;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.execution.Attempt;
import io.vedette.node.subsystem.transaction.execution.Branch;
import io.vedette.node.subsystem.transaction.execution.Branches;
import io.vedette.node.subsystem.transaction.execution.ClientCall;
import io.vedette.node.subsystem.transaction.execution.RemoteBranch;
import io.vedette.node.subsystem.transaction.execution.TransactionExecution;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.peer.PeerLinks;
import io.vedette.node.subsystem.transaction.workspace.CommitAnnotations;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.store.transaction.CommitRecord;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks and carries out the decision on one attempt of a transaction, on its coordinator. */
final class TransactionCommit {
  private final RunningTransactions coordinator;
  private final TransactionContext context;
  private final Attempt attempt;
  private final ClientCall call;
  private final TransactionBatch batch;
  private final Branches branches;
  private final TransactionExecution execution;
  private final List<String> writtenShards = new ArrayList<>();

  /** The participants that have not finished. */
  private final Set<String> awaited = new LinkedHashSet<>();

  TransactionCommit(
      RunningTransactions coordinator,
      Attempt attempt,
      TransactionBatch batch,
      Branches branches,
      TransactionExecution execution) {
    this.coordinator = coordinator;
    this.context = coordinator.context;
    this.attempt = attempt;
    this.call = attempt.call();
    this.batch = batch;
    this.branches = branches;
    this.execution = execution;
  }

  /** Aborts the attempt if this shard may not serve it now. */
  void checkAdmission(boolean isWrite) {
    if (call.number() != null && call.number().source().isFenced()) {
      throw new TransactionAbort(Failure.retry("the proxy has reconnected"));
    }
    Refusal refusal = context.refusal(isWrite, !branches.participants().isEmpty(), call.policy());
    if (refusal != null) {
      throw new TransactionAbort(refusal);
    }
    if (context.topology().handovers() != attempt.handovers()) {
      throw new TransactionAbort(Failure.retry("slots are moving"));
    }
  }

  /** Whether all participants are prepared. Aborts the attempt if a shard refuses its writes. */
  boolean hasAllVotes() {
    if (execution.lacksOwnMemory()) {
      throw new TransactionAbort(Refusals.OUT_OF_MEMORY);
    }
    boolean hasAll = true;
    for (RemoteBranch branch : branches.participants()) {
      if (branch.writeRefusal() != null) {
        throw new TransactionAbort(branch.writeRefusal());
      }
      if (branch.needsMemory() && branch.lacksMemory()) {
        throw new TransactionAbort(Refusals.OUT_OF_MEMORY);
      }
      hasAll &= branch.hasVoted();
    }
    return hasAll;
  }

  /** Applies the coordinator's writes and logs the commit record, which decides the transaction. */
  void commit(Runnable durable) {
    Map<String, byte[]> operations = new LinkedHashMap<>();
    for (RemoteBranch branch : branches.participants()) {
      List<Operation> list = branch.operations();
      if (list.isEmpty()) {
        branch.release();
      } else {
        operations.put(branch.shard, Operation.encode(withTime(list)));
      }
    }
    CommitRecord.Current record =
        operations.isEmpty() ? null : new CommitRecord.Current(attempt.id(), operations);
    awaited.addAll(operations.keySet());
    long offsetBefore = context.stream.offset();
    context.commands.run(
        execution.session(),
        () -> write(record),
        () -> {
          boolean wrote = context.stream.offset() != offsetBefore;
          Runnable confirmed =
              context.durability.afterPolicy(
                  call.policy(), wrote, context.stepDeadlineMs() + transferMs(record), durable);
          if (record == null) {

            context.post(confirmed);
          } else {
            // No client waits for the participants' replicas after an early answer.
            coordinator.delivery.start(
                record, repliesEarly() ? ConfirmPolicy.NO : call.policy(), confirmed);
          }
        });
  }

  private static long transferMs(CommitRecord record) {
    return record == null ? 0 : record.payloadBytes() / PeerLinks.MIN_BYTES_PER_MS;
  }

  private List<Operation> withTime(List<Operation> operations) {
    operations.addFirst(CommitAnnotations.time(branches.timeMs()));
    return operations;
  }

  /** Writes the entry of the replication stream. */
  private void write(CommitRecord.Current record) {
    context.unlock(attempt.id());
    coordinator.runner.perform(withTime(branches.own().operations()), 0);
    execution.runAtCommit();
    if (record != null) {
      coordinator.delivery.log(record);
    }
    if (context.stream.log().mark().commands() > 0) {
      writtenShards.add(context.shard());
      writtenShards.addAll(awaited);
      if (call.number() != null) {
        batch.recordCommit(outcome());
      }
    }
  }

  /**
   * Ends a transaction that has changed nothing. A lock that is not durable can be lost in a
   * failover, so its participant must confirm that it has held it throughout.
   */
  void validate(Runnable durable) {
    if (!context.copy.state().mayAcknowledge()) {
      throw new TransactionAbort(Failure.retry(context.shard() + " lost its lease"));
    }
    coordinator.runner.perform(keyMisses(branches.own()), 0);
    branches.own().release();
    for (RemoteBranch branch : branches.participants()) {
      List<Operation> events = keyMisses(branch);
      if (branch.hasVoted() && events.isEmpty()) {
        branch.release();
      } else {
        awaited.add(branch.shard);
        context.send(
            branch.shard, new Commit(attempt.id(), false, call.policy(), Operation.encode(events)));
      }
    }
    context.durability.awaitReadable(
        call.policy(), context.stepDeadlineMs(), () -> context.post(durable));
  }

  /**
   * Returns the key miss events, the only operations that a read needs to send. Each shard deletes
   * its expired keys itself.
   */
  private static List<Operation> keyMisses(Branch branch) {
    return branch.operations().stream().filter(CommitAnnotations::isKeyMiss).toList();
  }

  boolean awaits(String shard) {
    return awaited.contains(shard);
  }

  boolean awaitsAny() {
    return !awaited.isEmpty();
  }

  void onFinished(String shard) {
    awaited.remove(shard);
  }

  /** Whether the client gets its replies as soon as the commit record is durable. */
  boolean repliesEarly() {
    return call.request().mayAnswerEarly();
  }

  TransactionBatch.Outcome outcome() {
    return new TransactionBatch.Outcome(
        execution.replies(), writtenShards, execution.undeclaredKeys());
  }
}
