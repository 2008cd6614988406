package io.vedette.node.subsystem.slots;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.control.endpoint.ClientEndpoint;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Shard;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;

/**
 * Produces Redis Cluster's errors, such as MOVED and CROSSSLOT, for cluster clients. All keys of a
 * command must be in one slot, and a client that asks the wrong shard copy is redirected to that
 * slot's master. Confined to the shard's thread.
 */
final class ClusterRedirection {
  private static final int NO_KEY = -1;
  private static final int SEVERAL = -2;

  private static final Refusal CROSS_SLOT =
      Refusal.of(ErrorCode.CROSSSLOT, "Keys in request don't hash to the same slot");
  private static final Refusal DOWN = Refusal.of(ErrorCode.CLUSTERDOWN, "The cluster is down");
  private static final Refusal UNBOUND = Refusal.of(ErrorCode.CLUSTERDOWN, "Hash slot not served");
  private static final Refusal NOT_SYNCED =
      Refusal.of(ErrorCode.LOADING, "This replica has not synchronized with its master yet");

  private final CopyRoleController control;
  private final CopyState state;
  private final ShardClock clock;
  private final SlotMigrationState moving;
  private final EndpointDirectory directory;

  ClusterRedirection(
      ShardCopyContext copy,
      CopyRoleController control,
      SlotMigrationState moving,
      EndpointDirectory directory) {
    this.control = control;
    this.state = copy.state();
    this.clock = copy.clock();
    this.moving = moving;
    this.directory = directory;
  }

  /** Returns why the command is refused; null if this copy serves it. */
  Refusal refusal(CommandSpec spec, Session session, CommandBatch batch, int command) {
    Transaction transaction = session.transaction();
    if (transaction != null && spec.name().equals(Transaction.EXEC)) {
      return refusalOf(transaction, session);
    }
    int slot = slotOf(spec, batch, command, NO_KEY);
    Refusal refusal =
        slot == NO_KEY ? keylessRefusal(spec) : refusal(slot, spec, session, spec.isWrite());
    return refusal == null ? wrongDatabase(spec, batch, command) : refusal;
  }

  /** Reads such as SCAN and DBSIZE have no slot to redirect to, but must not see an empty copy. */
  private Refusal keylessRefusal(CommandSpec spec) {
    boolean isEmptyReplica = control.role() == CopyRole.REPLICA && !control.hasSynced();
    return isEmptyReplica && (spec.has(CommandFlag.READONLY) || spec.runsScript())
        ? NOT_SYNCED
        : null;
  }

  private Refusal refusalOf(Transaction transaction, Session session) {
    int slot = NO_KEY;
    CommandSpec last = null;
    CommandBatch queued = transaction.commands();
    for (int i = 0; i < transaction.size() && slot != SEVERAL; i++) {
      last = transaction.spec(i);
      slot = slotOf(last, queued, i, slot);
    }
    return slot == NO_KEY ? null : refusal(slot, last, session, transaction.writes());
  }

  private Refusal refusal(int slot, CommandSpec spec, Session session, boolean writes) {
    if (slot == SEVERAL) {
      return CROSS_SLOT;
    }
    Shard own = moving.shard().orElse(null);
    if (own == null || !own.slots().contains(slot)) {
      Shard owner = moving.topology().shardOfSlot(slot).orElse(null);
      if (owner != null) {
        return moved(slot, owner, session);
      }
      // A copy that is still loading returns LOADING instead.
      return state.isLoading() ? null : UNBOUND;
    }
    return switch (control.role()) {
      case MASTER -> mayServe(writes) ? null : DOWN;
      case REPLICA -> isForReplicas(spec, session, writes) ? null : moved(slot, own, session);
      case NONE -> control.isAppointed(own) ? DOWN : moved(slot, own, session);
    };
  }

  private boolean mayServe(boolean writes) {
    return control.awaitsFirstLease(clock)
        || (control.isHandingOver() ? !writes : control.mayAcknowledge(clock.lastLeaseMs()));
  }

  /**
   * Whether a replica may serve the command. It serves subscribers from the replication stream, but
   * cannot publish.
   */
  private boolean isForReplicas(CommandSpec spec, Session session, boolean writes) {
    return spec.has(CommandFlag.PUBSUB)
        ? !spec.has(CommandFlag.PUBLISHES)
        : session.readsReplicas() && !writes && control.hasDataOfOwnSlots();
  }

  private Refusal moved(int slot, Shard owner, Session session) {
    ClientEndpoint master =
        directory.endpoint(moving.topology(), owner, owner.masterCopy(), session);
    return moved(slot, master.host(), master.port());
  }

  /** Formats a redirection. As in Redis, an IPv6 address has no brackets. */
  static Refusal moved(int slot, String host, int port) {
    return Refusal.of(ErrorCode.MOVED, slot + " " + host + ":" + port);
  }

  /** Returns the common slot of all keys so far, {@link #NO_KEY} or {@link #SEVERAL}. */
  private int slotOf(CommandSpec spec, CommandBatch batch, int command, int before) {
    if (spec.keySpecs().isEmpty() || beginsScan(spec, batch, command)) {
      return before;
    }
    if (spec.firstKey() > 0 && spec.firstKey() == spec.lastKey() && spec.keySpecs().size() == 1) {
      return joined(before, slotOf(batch, command, spec.firstKey()));
    }
    int slot = before;
    for (int key : spec.keysIn(batch, command, 0)) {
      slot = joined(slot, slotOf(batch, command, key));
    }
    return slot;
  }

  private int slotOf(CommandBatch batch, int command, int argument) {
    return moving
        .topology()
        .placement()
        .slotOf(batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  /**
   * Whether this is a CLUSTERSCAN with the initial cursor 0, which any copy accepts. It is the only
   * cursor with a single character.
   */
  private static boolean beginsScan(CommandSpec spec, CommandBatch batch, int command) {
    return spec.has(CommandFlag.ABSENT)
        && spec.name().equals("clusterscan")
        && batch.length(command, 1) == 1;
  }

  private static int joined(int before, int slot) {
    return before == NO_KEY || before == slot ? slot : SEVERAL;
  }

  /** Redis Cluster clients may use only database 0. */
  private static Refusal wrongDatabase(CommandSpec spec, CommandBatch batch, int command) {
    return switch (spec.name()) {
      case "select" ->
          isOther(batch, command, 1)
              ? Refusal.of(ErrorCode.ERR, "SELECT is not allowed in cluster mode")
              : null;
      case "move" -> Refusal.of(ErrorCode.ERR, "MOVE is not allowed in cluster mode");
      case "swapdb" -> Refusal.of(ErrorCode.ERR, "SWAPDB is not allowed in cluster mode");
      case "copy" -> {
        boolean isElsewhere = false;
        for (int i = 3; i < batch.argumentCount(command) - 1; i++) {
          isElsewhere |= isDb(batch, command, i) && isOther(batch, command, i + 1);
        }
        yield isElsewhere ? Refusal.of(ErrorCode.ERR, "DB index is out of range") : null;
      }
      default -> null;
    };
  }

  private static boolean isDb(CommandBatch batch, int command, int argument) {
    int at = batch.offset(command, argument);
    return batch.length(command, argument) == 2
        && (batch.bytes()[at] | 0x20) == 'd'
        && (batch.bytes()[at + 1] | 0x20) == 'b';
  }

  private static boolean isOther(CommandBatch batch, int command, int argument) {
    int offset = batch.offset(command, argument);
    int length = batch.length(command, argument);
    return Decimal.isLong(batch.bytes(), offset, length)
        && Decimal.parse(batch.bytes(), offset, length) != 0;
  }
}
