package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.subsystem.pubsub.PubSub;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import java.util.function.Consumer;

/**
 * Tracks which slots this shard owns and redirects directly connected clients for other slots. When
 * a slot moves away, it notifies the clients that block on, watch or cache its keys.
 */
final class SlotOwnership implements SlotGuard {
  private final ShardCopyContext copy;
  private final PubSub pubSub;
  private final Consumer<SlotGuard> slotsLeft;
  private final SlotMigrationState moving;
  private SlotSet own = SlotSet.NONE;
  private KeyPlacement placement = KeyPlacement.DEFAULT;

  /** Cached, because every command checks it. */
  private boolean isOn;

  /** Null unless Redis Cluster clients are enabled. */
  private ClusterRedirection redirection;

  SlotOwnership(
      ShardCopyContext copy,
      SlotMigrationState moving,
      PubSub pubSub,
      Consumer<SlotGuard> slotsLeft) {
    this.copy = copy;
    this.pubSub = pubSub;
    this.slotsLeft = slotsLeft;
    this.moving = moving;
  }

  /** Enables Redis Cluster redirections; null disables them. */
  void redirect(ClusterRedirection by) {
    redirection = by;
    isOn = moving.isGuarded() || by != null;
  }

  void onTopology() {
    // Under other rules, the keys that were here can lie in any slot.
    boolean isRehashed = !own.isEmpty() && !placement.equals(moving.topology().placement());
    SlotSet before = isRehashed ? SlotSet.even(0, 1) : own;
    placement = moving.topology().placement();
    own = moving.shard().map(Shard::slots).orElse(SlotSet.NONE);
    isOn = moving.isGuarded() || redirection != null;
    SlotSet left = before.without(own);
    if (!left.isEmpty() || redirection != null) {
      slotsLeft.accept(this);
    }
    if (!left.isEmpty() && redirection != null) {
      pubSub.unsubscribeShardChannels(channel -> !own.contains(placement.slotOf(channel)));
    }
    if (!left.isEmpty()) {
      copy.keyspace().leave(left);
    }
  }

  @Override
  public boolean isOn() {
    return isOn;
  }

  @Override
  public boolean redirectsClients() {
    return redirection != null;
  }

  @Override
  public Refusal refusal(CommandSpec spec, Session session, CommandBatch batch, int command) {
    if (redirection != null) {
      return redirection.refusal(spec, session, batch, command);
    }
    Transaction transaction = session.transaction();
    Refusal refusal = moved(spec, batch, command);
    if (transaction != null && spec.name().equals(Transaction.EXEC)) {
      // Slots may have moved since the transaction's commands were queued.
      CommandBatch queued = transaction.commands();
      for (int i = 0; i < transaction.size() && refusal == null; i++) {
        refusal = moved(transaction.spec(i), queued, i);
      }
    }
    return refusal;
  }

  @Override
  public Refusal moved(CommandSpec spec, CommandBatch batch, int command) {
    // Channels hash to slots too, but any shard accepts Pub/Sub commands.
    if (spec.keySpecs().isEmpty() || spec.has(CommandFlag.PUBSUB)) {
      return null;
    }
    for (int key : spec.keysIn(batch, command, 0)) {
      int slot =
          placement.slotOf(batch.bytes(), batch.offset(command, key), batch.length(command, key));
      if (!own.contains(slot)) {
        return moving
            .topology()
            .shardOfSlot(slot)
            .map(owner -> owner.masterCopy().endpoint())
            .map(master -> ClusterRedirection.moved(slot, master.host(), master.port()))
            .orElse(null);
      }
    }
    return null;
  }
}
