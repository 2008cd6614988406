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
      new Subsystem(List.of(DebugAccess.ENABLE_DEBUG_COMMAND), Serving::new);

  private final BlockedServing blocking;
  private final SlotGuard slots;

  private Serving(Copy copy) {
    this.slots = SlotGuard.of(copy);
    copy.offer(
        CommandGate.class,
        new CommandGate(
            copy.commands(),
            copy.state(),
            copy.settings().get(DebugAccess.ENABLE_DEBUG_COMMAND),
            copy.the(AccessGuard.class),
            slots));
    copy.offer(Speculation.class, new Speculation(copy));
    copy.offer(KeyAccessGuard.class, new KeyAccessGuard(copy));
    copy.offer(LockQueue.class, new LockQueue(copy.keyspace().locks()));
    copy.offer(LockAdmission.class, new LockAdmission(copy));
    copy.offer(CommandCalls.class, new CommandCalls(copy));
    this.blocking = new BlockedServing(copy);
    copy.offer(BlockedServing.class, blocking);
  }

  @Override
  public void follows(Optional<Endpoint> master) {
    master.ifPresent(_ -> blocking.roleChanged(slots.guidesClients()));
  }
}
