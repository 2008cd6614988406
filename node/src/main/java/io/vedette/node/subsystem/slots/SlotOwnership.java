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
import io.vedette.store.keyspace.Database;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which slots this shard owns and redirects directly connected clients for other slots. When
 * a slot moves away, it notifies the clients that block on, watch or cache its keys.
 */
final class SlotOwnership implements SlotGuard {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long LOG_INTERVAL_MS = 600_000;

  private final ShardCopyContext copy;
  private final String databaseName;
  private final PubSub pubSub;
  private final Consumer<SlotGuard> slotsLeft;
  private final SlotMigrationState moving;
  private SlotSet own = SlotSet.NONE;
  private KeyPlacement placement = KeyPlacement.DEFAULT;

  /** Cached, because every command checks it. */
  private boolean isOn;

  /** Null unless Redis Cluster clients are enabled. */
  private ClusterRedirection redirection;

  private long nextLogMs = Long.MIN_VALUE;

  SlotOwnership(
      ShardCopyContext copy,
      String databaseName,
      SlotMigrationState moving,
      PubSub pubSub,
      Consumer<SlotGuard> slotsLeft) {
    this.copy = copy;
    this.databaseName = databaseName;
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

  /** Refuses foreign keys until the reshard ends, also those of clients that are blocked now. */
  void onCheckPassed() {
    moving.markCheckPassed();
    isOn = true;
    slotsLeft.accept(this);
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
    // Until slots move, a key that was misplaced earlier remains accessible to its clients.
    Database misplaced =
        moving.topology().hasMoved() ? null : copy.keyspace().database(session.db());
    Refusal refusal = moved(spec, batch, command, misplaced);
    if (transaction != null && spec.name().equals(Transaction.EXEC)) {
      // Slots may have moved since the transaction's commands were queued.
      CommandBatch queued = transaction.commands();
      for (int i = 0; i < transaction.size() && refusal == null; i++) {
        refusal = moved(transaction.spec(i), queued, i, misplaced);
      }
    }
    if (refusal != null && copy.clock().monotonicMs() >= nextLogMs) {
      nextLogMs = copy.clock().monotonicMs() + LOG_INTERVAL_MS;
      LOG.warn(
          "A direct client got '{}' for a key of another shard. To reach all keys, connect to a"
              + " proxy, or ask the sentinels for the master name '{}'",
          refusal.reply(),
          databaseName);
    }
    return refusal;
  }

  @Override
  public Refusal moved(CommandSpec spec, CommandBatch batch, int command) {
    return moved(spec, batch, command, null);
  }

  /** Makes an exception for the keys that {@code misplaced} has, unless that is null. */
  private Refusal moved(CommandSpec spec, CommandBatch batch, int command, Database misplaced) {
    // Channels hash to slots too, but any shard accepts Pub/Sub commands.
    if (spec.keySpecs().isEmpty() || spec.has(CommandFlag.PUBSUB)) {
      return null;
    }
    for (int key : spec.keysIn(batch, command, 0)) {
      int offset = batch.offset(command, key);
      int length = batch.length(command, key);
      int slot = placement.slotOf(batch.bytes(), offset, length);
      if (!own.contains(slot)
          && (misplaced == null
              || moving.hidden().contains(slot)
              || !misplaced.isStored(batch.bytes(), offset, length))) {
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
