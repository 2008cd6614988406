package io.vedette.node.engine;

import io.vedette.protocol.login.AccessGuard;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.transaction.LockQueue;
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
  private final Speculation speculation;
  private final KeyAccessGuard guard;
  private final LockQueue lockQueue;
  private final LockAdmission locks;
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
      HeldMessages messages) {
    this.slots = slots;
    this.gate =
        new CommandGate(
            copy.commands(),
            copy.state(),
            copy.settings().get(DebugAccess.ENABLE_DEBUG_COMMAND),
            access,
            slots);
    this.speculation = new Speculation(copy, stream, messages);
    this.guard = new KeyAccessGuard(copy, stream, speculation);
    this.lockQueue = new LockQueue(copy.keyspace().locks());
    this.locks = new LockAdmission(copy, stream, lockQueue);
    this.calls = new CommandCalls(copy, stream, observer, confirmation, guard, speculation);
    this.blocking = new BlockedServing(copy, stream, gate, calls, locks);
  }

  public Speculation speculation() {
    return speculation;
  }

  public KeyAccessGuard guard() {
    return guard;
  }

  public LockQueue lockQueue() {
    return lockQueue;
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

  LockAdmission locks() {
    return locks;
  }

  @Override
  public void follows(Optional<Endpoint> master) {
    master.ifPresent(_ -> blocking.roleChanged(slots.guidesClients()));
  }
}
