package io.vedette.node.engine;

import io.vedette.protocol.login.AccessGuard;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * The way of clients' commands: whether they may run, how, and who waits for keys. Stands in the
 * list behind the parts that have a say in it.
 */
public final class Serving implements Part {
  public static final Subsystem SUBSYSTEM =
      new Subsystem(List.of(DebugAccess.ENABLE_DEBUG_COMMAND));

  private final CommandGate gate;
  private final TransactionHooks transactions;
  private final CommandCalls calls;
  private final BlockedServing blocking;
  private final SlotGuard slots;

  /** The copy's state must be bound. */
  public Serving(
      Copy copy,
      WriteStream stream,
      AccessGuard access,
      SlotGuard slots,
      CommandObserver observer,
      Confirmation confirmation,
      TransactionHooks transactions) {
    this.slots = slots;
    this.gate =
        new CommandGate(
            copy.commands(),
            copy.state(),
            copy.settings().get(DebugAccess.ENABLE_DEBUG_COMMAND),
            access,
            slots);
    this.transactions = transactions;
    this.calls = new CommandCalls(copy, stream, observer, confirmation, transactions);
    this.blocking = new BlockedServing(copy, stream, gate, calls, transactions.admission());
  }

  public CommandCalls calls() {
    return calls;
  }

  public BlockedServing blocking() {
    return blocking;
  }

  CommandGate gate() {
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
