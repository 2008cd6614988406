package io.vedette.node.subsystem.transaction.forwarding;

import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.subsystem.transaction.common.OperationRunner;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Forward;
import io.vedette.node.subsystem.transaction.message.PeerMessage.ForwardResult;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LeaseRevoked;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.ChannelKeys;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.transaction.Lock;
import io.vedette.store.transaction.LockQueue;
import io.vedette.store.transaction.LockScope;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Publishes the messages that each {@link MessageForwarder} sends, and grants their leases. Like a
 * client's PUBLISH, a batch waits while a cross-shard transaction has locked one of its channels.
 * Confined to the shard's thread.
 */
public final class MessageReceiver {
  /** The wait for a release. It leaves time for a batch that was sent at the end of its lease. */
  private static final long LEASE_WAIT_MS = 2 * MessageForwarder.LEASE_MS;

  private static final int MAX_SENDERS = 4 * Topology.MAX_SHARDS;

  private static final class Sender {
    private final String shard;
    private long sequence;
    private long publishedNumber;
    private long leaseEndMs = Long.MIN_VALUE;

    Sender(String shard) {
      this.shard = shard;
    }
  }

  private record BlockedBatch(Forward request, LockScope channels, LockQueue.Request reservation) {}

  private final TransactionContext context;
  private final OperationRunner runner;
  private final BiConsumer<String, PeerMessage> send;

  /** The senders by ID, least recently used first. */
  private final SequencedMap<String, Sender> senders = new LinkedHashMap<>();

  private final Map<Sender, BlockedBatch> blocked = new LinkedHashMap<>();

  public MessageReceiver(
      TransactionContext context, OperationRunner runner, BiConsumer<String, PeerMessage> send) {
    this.context = context;
    this.runner = runner;
    this.send = send;
  }

  public void onRequest(String shard, Forward request) {
    Sender sender = senders.computeIfAbsent(request.id(), _ -> new Sender(shard));
    senders.putLast(request.id(), sender);
    if (senders.size() > MAX_SENDERS) {
      senders.pollFirstEntry();
    }
    if (request.sequence() <= sender.sequence) {
      // It comes from an earlier connection, and the sender has learned that it was not published.
      return;
    }
    sender.sequence = request.sequence();
    withdraw(sender);
    LockScope channels = request.isEmpty() || context.locks.isEmpty() ? null : channelsOf(request);
    if (channels != null && isLocked(channels)) {
      blocked.put(
          sender,
          new BlockedBatch(request, channels, context.queue.addReservation(channels, () -> {})));
    } else {
      answer(sender, request);
    }
  }

  private static LockScope channelsOf(Forward request) {
    CommandBatch batch = InternalCommands.parse(request.commands());
    Set<String> keys = new LinkedHashSet<>();
    for (int i = 0; i < batch.size(); i++) {
      keys.add(ChannelKeys.keyOf(batch.bytes(), batch.offset(i, 1), batch.length(i, 1)));
    }
    return new LockScope(keys, true);
  }

  private boolean isLocked(LockScope channels) {
    return context.locks.conflicts(channels, Lock::blocksForwardedMessages);
  }

  private void answer(Sender sender, Forward request) {
    boolean mayPublish =
        context.commands.mayWrite() && context.copy.state().owns(ChannelKeys.SHARED_SLOT);
    if (mayPublish && !request.isEmpty()) {
      runner.publish(request.commands());
      sender.publishedNumber = request.lastNumber();
    }
    boolean grantsLease = mayPublish && !context.isDraining();
    if (grantsLease) {
      sender.leaseEndMs = context.nowMs() + LEASE_WAIT_MS;
    }
    send.accept(
        sender.shard,
        new ForwardResult(request.id(), request.sequence(), sender.publishedNumber, grantsLease));
  }

  private void withdraw(Sender sender) {
    if (blocked.remove(sender) instanceof BlockedBatch batch) {
      context.queue.remove(batch.reservation);
    }
  }

  public boolean hasUnlockedBatch() {
    return !blocked.isEmpty()
        && blocked.values().stream().anyMatch(batch -> !isLocked(batch.channels));
  }

  public void publishUnlockedBatches() {
    new LinkedHashMap<>(blocked)
        .forEach((sender, batch) -> {
          if (!isLocked(batch.channels)) {
            withdraw(sender);
            answer(sender, batch.request);
          }
        });
  }

  /** Prevents deadlock: a channel's holder may wait for a transaction that waits for the batch. */
  public void tick() {
    blocked.replaceAll((_, batch) -> {
      context.queue.remove(batch.reservation);
      return new BlockedBatch(
          batch.request, batch.channels, context.queue.addOldestReservation(batch.channels));
    });
  }

  /** Asks the senders to finish, because this master is about to be fenced. */
  public void revokeLeases() {
    senders.forEach((id, sender) -> {
      if (hasLease(sender)) {
        send.accept(sender.shard, new LeaseRevoked(id));
      }
    });
  }

  public void onLeaseReleased(String id) {
    if (senders.get(id) instanceof Sender sender) {
      sender.leaseEndMs = Long.MIN_VALUE;
    }
  }

  /** Stops waiting for a shard's master, which has probably failed or handed over. */
  public void onUnreachable(String shard) {
    senders.values().stream()
        .filter(sender -> sender.shard.equals(shard))
        .forEach(sender -> sender.leaseEndMs = Long.MIN_VALUE);
  }

  private boolean hasLease(Sender sender) {
    return context.nowMs() < sender.leaseEndMs;
  }

  /**
   * Refuses the batches that wait for a lock, so that their senders keep them for the next master.
   */
  public void refuseBlocked() {
    new LinkedHashMap<>(blocked)
        .forEach((sender, batch) -> {
          withdraw(sender);
          send.accept(
              sender.shard,
              new ForwardResult(
                  batch.request.id(), sender.sequence, sender.publishedNumber, false));
        });
  }

  /** Whether every sender knows which of its messages are published, and sends no more. */
  public boolean isIdle() {
    return blocked.isEmpty() && senders.values().stream().noneMatch(this::hasLease);
  }
}
