package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.CopyRole;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.state.ProtocolState;

/** The role that the topology assigns to a shard copy, with the data that only this role has. */
sealed interface AssignedRole extends ProtocolState<AssignedRole> {
  /** The role of a copy that belongs to no shard. */
  AssignedRole OUTSIDE = new Unassigned(0);

  /** Returns the epoch in which the shard's master was appointed; 0 before any appointment. */
  long epoch();

  CopyRole kind();

  /** Any role may follow, but only a copy that leaves its shard returns to an earlier epoch. */
  @Override
  default boolean canTransitionTo(AssignedRole next) {
    return next == OUTSIDE || next.epoch() >= epoch();
  }

  /** No topology has named this process yet, or it names an earlier process of this node. */
  record Unassigned(long epoch) implements AssignedRole {
    @Override
    public CopyRole kind() {
      return CopyRole.NONE;
    }
  }

  /**
   * The copy is its shard's master.
   *
   * @param firstLeaseDueMs until when writes wait for the first lease of this appointment
   */
  record Master(long epoch, long firstLeaseDueMs) implements AssignedRole {
    private static final long NOT_AWAITED = Long.MIN_VALUE;

    @Override
    public CopyRole kind() {
      return CopyRole.MASTER;
    }

    boolean awaitsFirstLease() {
      return firstLeaseDueMs != NOT_AWAITED;
    }

    Master afterFirstLease() {
      return new Master(epoch, NOT_AWAITED);
    }
  }

  /**
   * The copy follows a master.
   *
   * @param isCaughtUp whether it has all the data that this master had when the link opened
   */
  record Replica(long epoch, Endpoint master, boolean isCaughtUp) implements AssignedRole {
    @Override
    public CopyRole kind() {
      return CopyRole.REPLICA;
    }
  }
}
