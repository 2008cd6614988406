package io.vedette.node.engine.execution;

import io.vedette.auth.login.AccessGuard;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.WriteConfirmation;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * Builds the command execution path: {@link CommandPreconditions}, {@link CommandInvoker} and
 * {@link BlockedClientHandler}. It is listed after the subsystems that these consult.
 */
public final class CommandPipeline implements Subsystem {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(List.of(DebugAccess.ENABLE_DEBUG_COMMAND));

  private final CommandPreconditions preconditions;
  private final TransactionHooks transactions;
  private final CommandInvoker invoker;
  private final BlockedClientHandler blocking;
  private final ReplyRecorder replyRecorder;
  private final SlotGuard slots;

  /** The copy's state must be bound. */
  public CommandPipeline(
      ShardCopyContext copy,
      WriteStream stream,
      AccessGuard access,
      SlotGuard slots,
      CommandObserver observer,
      WriteConfirmation confirmation,
      TransactionHooks transactions) {
    this.slots = slots;
    this.preconditions =
        new CommandPreconditions(
            copy.commands(),
            copy.state(),
            copy.settings().get(DebugAccess.ENABLE_DEBUG_COMMAND),
            access,
            slots);
    this.transactions = transactions;
    this.invoker = new CommandInvoker(copy, stream, observer, confirmation, transactions);
    this.replyRecorder = new ReplyRecorder(copy.keyspace().replies(), stream, invoker);
    this.blocking =
        new BlockedClientHandler(
            copy, stream, preconditions, invoker, replyRecorder, transactions.admission());
  }

  public CommandInvoker invoker() {
    return invoker;
  }

  public BlockedClientHandler blocking() {
    return blocking;
  }

  public ReplyRecorder replyRecorder() {
    return replyRecorder;
  }

  public CommandPreconditions preconditions() {
    return preconditions;
  }

  public TransactionHooks transactions() {
    return transactions;
  }

  @Override
  public void onMasterChanged(Optional<Endpoint> master) {
    master.ifPresent(_ -> blocking.roleChanged(slots.redirectsClients()));
  }
}
