package io.vedette.node.engine;

import io.vedette.auth.login.AccessGuard;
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

  private final CommandPreconditions gate;
  private final TransactionHooks transactions;
  private final CommandInvoker calls;
  private final BlockedClientHandler blocking;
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
    this.gate =
        new CommandPreconditions(
            copy.commands(),
            copy.state(),
            copy.settings().get(DebugAccess.ENABLE_DEBUG_COMMAND),
            access,
            slots);
    this.transactions = transactions;
    this.calls = new CommandInvoker(copy, stream, observer, confirmation, transactions);
    this.blocking = new BlockedClientHandler(copy, stream, gate, calls, transactions.admission());
  }

  public CommandInvoker calls() {
    return calls;
  }

  public BlockedClientHandler blocking() {
    return blocking;
  }

  CommandPreconditions gate() {
    return gate;
  }

  TransactionHooks transactions() {
    return transactions;
  }

  @Override
  public void follows(Optional<Endpoint> master) {
    master.ifPresent(_ -> blocking.roleChanged(slots.guidesClients()));
  }
}
