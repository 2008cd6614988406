package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.Action.Execute;
import io.vedette.node.subsystem.transaction.message.ActionResult.Executed;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.node.subsystem.transaction.workspace.PrivateExecutor;
import io.vedette.node.subsystem.transaction.workspace.Workspace;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.store.command.CommandError;
import io.vedette.store.transaction.Operation;
import io.vedette.store.type.stream.command.ReadBudget;
import io.vedette.store.type.stream.command.ReadOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Sends each command of a transaction to the data. A command on one shard's keys runs on that
 * shard, unless the coordinator has copies of them. Runs in the transaction's fiber.
 */
final class CommandDispatcher {

  /**
   * Commands whose reply depends on how the owning shard stores a value, so that they cannot run on
   * the coordinator's copy of it.
   */
  private static final Set<String> NEED_ORIGINAL =
      Set.of(
          "object|encoding",
          "object|freq",
          "object|idletime",
          "object|refcount",
          "memory|usage",
          "hscan",
          "sscan",
          "zscan",
          "dump",
          "touch");

  final TransactionSteps steps;
  final Branches branches;
  final PrivateExecutor executor;
  final Workspace workspace;
  final RemoteValues values;
  final Predictions predictions = new Predictions();
  final MemoryReservation memory;
  private final TransactionFiber fiber;
  private final SpanningCommands spanning;
  private final AllKeysCommands allKeys;

  CommandDispatcher(
      TransactionContext context,
      String id,
      TransactionSteps steps,
      Branches branches,
      TransactionFiber fiber,
      MemoryReservation memory) {
    this.steps = steps;
    this.branches = branches;
    this.fiber = fiber;
    this.memory = memory;
    this.executor = context.executor();
    this.workspace = new Workspace(key -> context.holdsLock(id, key.name()), memory);
    this.values = new RemoteValues(executor, workspace);
    this.spanning = new SpanningCommands(this, context.copy.commands());
    this.allKeys = new AllKeysCommands(this, context.copy.random());
  }

  /** Issues a command. The reply is complete at the latest after {@link #awaitAll}. */
  PendingReply submit(TransactionCommand command) {
    if (command.spec().isForAllKeys()) {
      return allKeys.submit(command);
    }
    if (command.keys().isEmpty()) {
      return submitTo(branches.own(), command);
    }
    String shard = steps.onlyOwnerOf(command.keys());
    if (shard == null && CommandSplitter.isSplittable(command)) {
      return split(command);
    }
    if (shard == null || command.spec().hasUndeclaredKeys()) {
      return PendingReply.of(spanning.execute(command));
    }
    Branch branch = branches.of(shard);
    PendingReply reply =
        branch instanceof RemoteBranch remote ? withoutRoundTrip(remote, command) : null;
    return reply != null ? reply : submitTo(branch, command);
  }

  private PendingReply split(TransactionCommand command) {
    List<TransactionCommand> pieces;
    try {
      pieces = CommandSplitter.split(command, steps::ownerOf);
    } catch (CommandError e) {
      return PendingReply.ofError(e.getMessage());
    }
    byte[] error =
        command.spec().name().equals("xreadgroup") ? spanning.checkGroupRead(command) : null;
    if (error != null) {
      return PendingReply.of(error);
    }
    ReadOptions options = CommandSplitter.readOptions(command);
    return options != null && options.hasBudget()
        ? readInTurn(pieces, options)
        : new PendingReply(pieces.stream().map(this::submit).toList());
  }

  /** Reads one stream after the other, each with what is left of MAXCOUNT and MAXSIZE. */
  private PendingReply readInTurn(List<TransactionCommand> pieces, ReadOptions options) {
    ReadBudget budget = new ReadBudget(options);
    List<PendingReply> replies = new ArrayList<>();
    for (int i = 0; i < pieces.size() && !budget.isSpent(); i++) {
      replies.add(submit(CommandSplitter.withBudget(pieces.get(i), options, budget)));
      awaitAll();
      CommandSplitter.spend(budget, replies.getLast().bytes());
    }
    return new PendingReply(replies);
  }

  /** Returns the reply if it was predicted, or if there are copies of the keys; otherwise null. */
  private PendingReply withoutRoundTrip(RemoteBranch branch, TransactionCommand command) {
    Executed predicted = predictions.take(command);
    if (predicted != null) {
      branches.record(branch, branch.nextOperations(), predicted, command.spec());
      return PendingReply.of(predicted.reply());
    }
    if (!runsOnCopies(command)) {
      return null;
    }
    Executed result = executeHere(command);
    branches.record(branch, branch.nextOperations(), result, command.spec());
    result.effects().forEach(effect -> branch.addUnapplied(effect.operation()));
    // MOVE and COPY may need the same name in another database.
    return result.missing().isEmpty() ? PendingReply.of(result.reply()) : null;
  }

  private boolean runsOnCopies(TransactionCommand command) {
    for (String key : command.keys()) {
      if (!values.hasCopy(command.inDatabase(key))) {
        return false;
      }
    }
    return !NEED_ORIGINAL.contains(command.spec().name())
        && !command.spec().has(CommandFlag.PUBLISHES);
  }

  private Executed executeHere(TransactionCommand command) {
    return executor.execute(workspace, command.call(), List.of(), false, branches.timeMs());
  }

  /** Has a shard execute a command whose keys it owns. */
  PendingReply submitTo(Branch branch, TransactionCommand command) {
    command.keys().forEach(branch::lock);
    if (!(branch instanceof RemoteBranch remote)) {
      awaitOwnLock();
      Executed result = requireKeys(executeHere(command));
      branches.record(branch, branch.nextOperations(), result, command.spec());
      return PendingReply.of(result.reply());
    }
    for (String key : command.keys()) {
      discardPredictions(remote, key);
      values.evict(key);
    }
    PendingReply reply = new PendingReply();
    List<Operation> operations = branch.nextOperations();
    branches.countCommand(remote, command, 0);
    remote.add(
        new Execute(command.call()),
        result -> {
          Executed executed = requireKeys((Executed) result);
          branches.record(branch, operations, executed, command.spec());
          reply.complete(executed.reply());
        });
    return reply;
  }

  /** Queues a command with one key before the script issues it, if that saves a round trip. */
  boolean tryPredict(TransactionCommand command) {
    String key = command.keys().getFirst();
    if (!values.hasCopy(command.inDatabase(key))
        && command.call().argumentBytes() <= RemoteValues.MAX_COPIED_BYTES
        && branches.of(steps.ownerOf(key)) instanceof RemoteBranch branch) {
      values.evict(key);
      predictions.add(branch, command);
      return true;
    }
    return false;
  }

  private static Executed requireKeys(Executed result) {
    if (!result.missing().isEmpty()) {
      throw new TransactionAbort(Failure.retry("slots are moving"));
    }
    return result;
  }

  /** Makes sure that a participant's version of a key contains no effects of predicted commands. */
  void discardPredictions(RemoteBranch branch, String key) {
    if (predictions.discard(key)) {
      predictions.discard(branch);
      rebuild(branch);
    }
  }

  /** Like {@link #discardPredictions(RemoteBranch, String)}, for all keys. */
  void discardPredictions(RemoteBranch branch) {
    if (predictions.discard(branch)) {
      rebuild(branch);
    }
  }

  private void rebuild(RemoteBranch branch) {
    fiber.await(branch::isIdle);
    branch.reset();
  }

  void beginStep() {
    allKeys.beginStep();
  }

  /** Undoes all commands, and keeps the locks. */
  void rollBack() {
    awaitAll();
    branches.participants().forEach(predictions::discard);
    values.evictAll();
    workspace.clear();
    branches.rollBack();
  }

  void awaitOwnLock() {
    OwnBranch own = branches.own();
    if (!own.isIdle()) {
      own.flush();
      fiber.await(own::isIdle);
    }
  }

  /** Waits until every lock is held and every action has its result. */
  void awaitAll() {
    branches.own().flush();
    fiber.await(branches::isIdle);
  }
}
