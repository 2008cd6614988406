package io.vedette.node.subsystem.transaction.coordinator;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.peer.PeerLinks;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.store.transaction.CommitRecord;
import io.vedette.store.transaction.CommitRecords;
import io.vedette.store.transaction.Operation;
import io.vedette.store.transaction.TransactionRecords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Delivers each commit record to its participants until all have durably acknowledged it, and then
 * drops it. A new master does the same for the records that it inherits. Confined to the shard's
 * thread.
 */
public final class CommitDelivery {
  private static final long RESEND_MS = 500;

  /** The transfer and apply rate assumed in the resend timeout of a large record. */
  private static final long BYTES_PER_MS = PeerLinks.MIN_BYTES_PER_MS;

  private static final class Delivery {
    private final String id;
    private final ConfirmPolicy policy;

    /** The operations of the participants that have not acknowledged. */
    private final Map<String, byte[]> pending;

    private final long resendAfterMs;

    private boolean isDurable;
    private boolean isSent;
    private long resendAtMs;

    Delivery(CommitRecord record, Map<String, byte[]> operations, ConfirmPolicy policy) {
      this.id = record.id();
      this.policy = policy;
      this.pending = new LinkedHashMap<>(operations);
      this.resendAfterMs = RESEND_MS + record.payloadBytes() / BYTES_PER_MS;
    }
  }

  private final TransactionContext context;
  private final CommitRecords records;
  private final Map<String, Delivery> deliveries = new LinkedHashMap<>();

  public CommitDelivery(TransactionContext context) {
    this.context = context;
    this.records = context.copy.keyspace().commitRecords();
  }

  /**
   * Logs the commit record, which makes the decision final. It must be in the same MULTI block of
   * the replication stream as the local writes.
   */
  void log(CommitRecord.Current record) {
    records.put(record);
    context.log(TransactionRecords.commit(record));
  }

  /** Sends a logged record as soon as it is durable, and then runs {@code durable}. */
  void start(CommitRecord record, ConfirmPolicy policy, Runnable durable) {
    Delivery delivery = new Delivery(record, operationsOf(record), policy);

    deliveries.put(record.id(), delivery);
    context.durability.awaitMajority(() -> {
      delivery.isDurable = true;
      send(delivery);
      durable.run();
    });
  }

  private Map<String, byte[]> operationsOf(CommitRecord record) {
    return switch (record) {
      case CommitRecord.Current current -> current.operations();
      case CommitRecord.Legacy legacy -> {
        byte[] operations = Operation.encode(legacy.operations());
        Map<String, byte[]> all = new LinkedHashMap<>();
        context.topology().shards().forEach(shard -> all.put(shard.name(), operations));
        all.remove(context.shard());
        yield all;
      }
    };
  }

  private void send(Delivery delivery) {
    if (delivery.pending.keySet().stream().anyMatch(context.peers::isBacklogged)) {
      // Backpressure: a later tick sends it. Several large records at once would overflow the link.
      return;
    }
    delivery.resendAtMs = context.nowMs() + delivery.resendAfterMs;
    delivery.pending.forEach((shard, operations) -> {
      // A busy shard still has the record in its socket.
      if (!delivery.isSent || !context.peers.isBusy(shard)) {
        context.send(shard, new Commit(delivery.id, true, delivery.policy, operations));
      }
    });
    delivery.isSent = true;
  }

  void onAcknowledged(String participant, String id) {
    Delivery delivery = deliveries.get(id);
    if (delivery != null) {
      delivery.pending.remove(participant);
      dropIfDelivered(delivery);
    }
  }

  private void dropIfDelivered(Delivery delivery) {
    if (delivery.pending.isEmpty() && context.commands.mayWrite()) {
      deliveries.remove(delivery.id);
      records.remove(delivery.id);
      context.log(TransactionRecords.forget(delivery.id));
    }
  }

  /** Answers a participant that holds a lock of a transaction which is not running here. */
  void onInquire(String participant, String id) {
    CommitRecord record = records.get(id);
    boolean isCommitted = record != null && operationsOf(record).containsKey(participant);
    if (!isCommitted
        && context.commands.mayWrite()
        && context.durability.refusal(context.shard()) == null) {
      context.logBarrier();
      context.durability.awaitMajority(() -> context.send(participant, new Abort(id)));
    }
  }

  /** Makes the next {@link #tick} resend the records that a shard may have missed. */
  public void onUnreachable(String participant) {
    for (Delivery delivery : deliveries.values()) {
      if (delivery.pending.containsKey(participant)) {
        delivery.resendAtMs =
            Math.min(delivery.resendAtMs, context.nowMs() + delivery.resendAfterMs - RESEND_MS);
      }
    }
  }

  /** Adopts inherited records and resends unacknowledged ones. */
  public void tick() {
    List<CommitRecord> inherited =
        records.all().stream().filter(record -> !deliveries.containsKey(record.id())).toList();
    if (!inherited.isEmpty() && context.commands.mayWrite()) {
      context.logBarrier();
      inherited.forEach(record -> start(record, ConfirmPolicy.NO, () -> {}));
    }
    long nowMs = context.nowMs();
    for (Delivery delivery : new ArrayList<>(deliveries.values())) {
      // A removed shard needs no delivery: it held no locks when it gave up its last slots, or they
      // could not have moved.
      delivery.pending.keySet().removeIf(shard -> context.topology().shard(shard).isEmpty());
      if (delivery.isDurable && nowMs >= delivery.resendAtMs) {
        send(delivery);
      }
      dropIfDelivered(delivery);
    }
  }

  /** Leaves the records to the next master. */
  public void reset() {
    deliveries.clear();
  }
}
