package io.vedette.node.subsystem.transaction;

import io.vedette.node.subsystem.transaction.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.PeerMessage.Commit;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.store.reply.RecordedReply;
import io.vedette.store.reply.ReplyTable;
import io.vedette.store.transaction.CommitRecord;
import io.vedette.store.transaction.CommitRecords;
import io.vedette.store.transaction.Operation;
import io.vedette.store.transaction.TransactionRecords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Delivers each commit record to its participants until all have durably acknowledged it, and then
 * drops it. A new master does the same for the records that it inherits. Confined to the shard's
 * thread.
 */
final class CommitDelivery {
  private static final long RESEND_MS = 500;

  /** The transfer and apply rate assumed in the resend timeout of a large record. */
  private static final long BYTES_PER_MS = PeerLinks.MIN_BYTES_PER_MS;

  private static final int RESP2 = 2;

  private static final class Delivery {
    private final String id;
    private final int protocol;
    private final ConfirmPolicy policy;

    /** The operations of the participants that have not acknowledged. */
    private final Map<String, byte[]> pending;

    private final long resendAfterMs;

    /** See {@link Commit#finished}. */
    private long finished;

    /** The results that a proxy may ask for, if the record is inherited; otherwise null. */
    private List<AwaitedResult> awaited;

    private boolean isDurable;
    private long resendAtMs;

    Delivery(
        CommitRecord record, Map<String, byte[]> operations, int protocol, ConfirmPolicy policy) {
      this.id = record.id();
      this.protocol = protocol;
      this.policy = policy;
      this.pending = new LinkedHashMap<>(operations);
      this.resendAfterMs = RESEND_MS + record.payloadBytes() / BYTES_PER_MS;
    }
  }

  private record AwaitedResult(long sequenceId, long number, PartialResult result) {}

  private final TransactionContext context;
  private final CommitRecords records;
  private final Map<String, Delivery> deliveries = new LinkedHashMap<>();

  CommitDelivery(TransactionContext context) {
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
  void start(
      CommitRecord record, int protocol, ConfirmPolicy policy, long finished, Runnable durable) {
    Delivery delivery = new Delivery(record, operationsOf(record), protocol, policy);
    delivery.finished = finished;
    deliveries.put(record.id(), delivery);
    context.durability.awaitMajority(
        () -> {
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
    delivery.pending.forEach(
        (shard, operations) ->
            context.peers.send(
                shard,
                new Commit(
                    delivery.id,
                    true,
                    delivery.protocol,
                    delivery.policy,
                    operations,
                    delivery.finished)));
  }

  /** Takes a participant's replies for a transaction that an earlier master coordinated. */
  void onCommitted(String participant, PeerMessage.Committed message) {
    Delivery delivery = deliveries.get(message.id());
    if (delivery != null && delivery.awaited != null) {
      delivery.awaited.removeIf(awaited -> tryComplete(awaited, participant, message));
    }
  }

  private boolean tryComplete(
      AwaitedResult awaited, String participant, PeerMessage.Committed message) {
    Optional<byte[]> result = awaited.result.complete(participant, message.replies());
    if (result.isPresent()) {

      RecordedReply reply = new RecordedReply(awaited.number, awaited.number, result.get());
      context
          .commands
          .replyRecorder()
          .recordResult(awaited.sequenceId, reply, context.commands.mayWrite());
    }
    return result.isPresent();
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
    if (!isCommitted && context.commands.mayWrite() && context.durability.hasMajority()) {
      context.logBarrier();
      context.durability.awaitMajority(() -> context.peers.send(participant, new Abort(id)));
    }
  }

  /** Makes the next {@link #tick} resend the records that a shard may have missed. */
  void onUnreachable(String participant) {
    for (Delivery delivery : deliveries.values()) {
      if (delivery.pending.containsKey(participant)) {
        delivery.resendAtMs =
            Math.min(delivery.resendAtMs, context.nowMs() + delivery.resendAfterMs - RESEND_MS);
      }
    }
  }

  /** Adopts inherited records and resends unacknowledged ones. */
  void tick() {
    List<CommitRecord> inherited =
        records.all().stream().filter(record -> !deliveries.containsKey(record.id())).toList();
    if (!inherited.isEmpty() && context.commands.mayWrite()) {
      context.logBarrier();
      Map<String, List<AwaitedResult>> awaited = awaitedResults();
      inherited.forEach(record -> inherit(record, awaited.get(record.id())));
    }
    long nowMs = context.nowMs();
    for (Delivery delivery : new ArrayList<>(deliveries.values())) {
      // A removed shard needs no delivery: it could give up its last slots only without locks.
      delivery.pending.keySet().removeIf(shard -> context.topology().shard(shard).isEmpty());
      if (delivery.isDurable && nowMs >= delivery.resendAtMs) {
        send(delivery);
      }
      dropIfDelivered(delivery);
    }
  }

  private void inherit(CommitRecord record, List<AwaitedResult> awaited) {
    if (awaited == null) {
      start(record, RESP2, ConfirmPolicy.NO, Commit.NO_RECORD, () -> {});
    } else {
      PartialResult first = awaited.getFirst().result;
      start(record, first.protocol(), first.policy(), 0, () -> {});
      deliveries.get(record.id()).awaited = awaited;
    }
  }

  /** Returns the recorded results that lack the participants' replies, by transaction. */
  private Map<String, List<AwaitedResult>> awaitedResults() {
    Map<String, List<AwaitedResult>> all = new HashMap<>();
    ReplyTable table = context.copy.keyspace().replies();
    for (long id : table.ids()) {
      for (RecordedReply reply : table.get(id).unsent()) {
        PartialResult.in(reply.reply())
            .ifPresent(
                result ->
                    all.computeIfAbsent(result.transactionId(), _ -> new ArrayList<>())
                        .add(new AwaitedResult(id, reply.number(), result)));
      }
    }
    return all;
  }

  /** Leaves the records to the next master. */
  void reset() {
    deliveries.clear();
  }
}
