package io.vedette.node.subsystem.transaction.forwarding;

import io.vedette.node.engine.reply.WriteConfirmation;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.pubsub.MessageOutbox;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Forward;
import io.vedette.node.subsystem.transaction.message.PeerMessage.ForwardResult;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LeaseReleased;
import io.vedette.protocol.topology.ChannelKeys;
import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.retry.Backoff;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the confirmed messages of the {@link MessageOutbox} to the {@link MessageReceiver} of their
 * shard, one batch at a time.
 *
 * <p>A batch is never repeated blindly. After a lost connection, an empty request asks the receiver
 * what it has published. If its shard has a new master, the batch counts as lost. A handover must
 * lose nothing, so batches are sent only under a lease, for whose release the receiver waits before
 * it hands over. Confined to the shard's thread.
 */
public final class MessageForwarder {
  static final long LEASE_MS = 2_000;

  /** How long a revoked lease still serves the messages that are queued already. */
  private static final long REVOKED_LEASE_MS = 100;

  /** How long new messages take a two-phase commit after the receiver has denied a lease. */
  private static final long SUSPENSION_MS = 500;

  private static final Backoff BACKOFF = new Backoff(5, 100);
  private static final long MIN_TIMEOUT_MS = 1_000;
  private static final long MAX_TIMEOUT_MS = 30_000;
  private static final int PAUSE_ID_INDEX = 2;
  private static final int PAUSE_TIMEOUT_INDEX = 3;
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private enum State implements ProtocolState<State> {
    IDLE,
    AWAITING_RESULT,
    BACKING_OFF;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case IDLE -> next == AWAITING_RESULT;
        case AWAITING_RESULT -> next != AWAITING_RESULT;
        case BACKING_OFF -> next == IDLE;
      };
    }
  }

  private enum RetryDue implements SubsystemMessage {
    INSTANCE
  }

  /** The process that remembers which messages it has published. */
  private record Target(String shard, String node, long incarnation) {
    static Target masterOf(Shard shard) {
      return new Target(shard.name(), shard.master(), shard.masterIncarnation());
    }
  }

  private record PauseId(Session connection, long id) {}

  /** A proxy's request to keep the messages after {@code lastNumber}. */
  private record Pause(long lastNumber, long sinceMs, long timeoutMs) {}

  /** Oldest first. A pause waits only for older messages, so pauses cannot deadlock. */
  private final SequencedMap<PauseId, Pause> pauses = new LinkedHashMap<>();

  private final TransactionContext context;
  private final MessageOutbox outbox;
  private final WriteConfirmation confirmation;
  private final BiConsumer<String, PeerMessage> send;
  private final String id;
  private State state = State.IDLE;

  /** The last message for which a confirmation has been requested. */
  private long awaitedNumber;

  private long awaitedAtMs;
  private long confirmedNumber;

  /** The last message that the target may have published. */
  private long sentNumber;

  /** Null before the first request. */
  private Target target;

  private long sequence;
  private long sentAtMs;
  private long lastRoundTripMs;
  private long timeoutMs = MIN_TIMEOUT_MS;
  private long failures;
  private long leaseEndMs = Long.MIN_VALUE;
  private boolean isLeaseRevoked;

  /** Whether the target may be waiting for the release of a lease. */
  private boolean owesRelease;

  private boolean isSuspended;
  private long suspendedAtMs;

  /**
   * @param id distinguishes this copy from all others, and from itself before a restart
   */
  public MessageForwarder(
      TransactionContext context,
      WriteConfirmation confirmation,
      BiConsumer<String, PeerMessage> send,
      String id) {
    this.context = context;
    this.outbox = context.outbox();
    this.confirmation = confirmation;
    this.send = send;
    this.id = id;
    context.copy.messages().register(RetryDue.class, _ -> context.post(this::endBackoff));
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }

  /** Whether nothing needs a {@link #tick}. */
  public boolean isIdle() {
    return outbox.isEmpty()
        && pauses.isEmpty()
        && !isSuspended
        && !owesRelease
        && state == State.IDLE;
  }

  public boolean hasNewMessages() {
    return outbox.lastNumber() > awaitedNumber;
  }

  /** Sends the queued messages once subscribers may see the writes before them. */
  public void awaitConfirmation() {
    long number = outbox.lastNumber();
    awaitedNumber = number;
    awaitedAtMs = context.nowMs();
    context.durability.awaitReadable(
        confirmation.pushPolicy(),
        awaitedAtMs + MAX_TIMEOUT_MS,
        () -> {
          confirmedNumber = Math.max(confirmedNumber, number);
          advance();
        });
    advance();
  }

  /** Handles {@code VEDETTE PAUSE-FORWARDING}. */
  public void pause(Execution x) {
    x.requireProxy();
    pauses.putIfAbsent(
        new PauseId(x.session(), x.integer(PAUSE_ID_INDEX)),
        new Pause(outbox.lastNumber(), context.nowMs(), x.integer(PAUSE_TIMEOUT_INDEX)));
    x.reply().ok();
  }

  /** Handles {@code VEDETTE RESUME-FORWARDING}. */
  public void resume(Execution x) {
    if (pauses.remove(new PauseId(x.session(), x.integer(PAUSE_ID_INDEX))) != null) {
      context.post(this::advance);
    }
    x.reply().ok();
  }

  /** Ends the pauses of a connection. The next tick sends their messages. */
  public void onClosed(Session connection) {
    if (connection.proxy() != null) {
      pauses.keySet().removeIf(pause -> pause.connection == connection);
    }
  }

  private long lastSendableNumber() {
    return pauses.isEmpty()
        ? confirmedNumber
        : Math.min(confirmedNumber, pauses.firstEntry().getValue().lastNumber);
  }

  private void advance() {
    if (state != State.IDLE) {
      return;
    }
    if (isInDoubt() && isTargetReplaced()) {
      giveUp(sentNumber, target.shard);
    }
    if (isInDoubt()) {
      request(outbox.removedNumber());
    } else if (!outbox.isEmpty()) {
      followSlot();
      if (target.shard.equals(context.shard())) {
        // This copy holds its own subscribers' messages until they are confirmed.
        confirmedNumber = outbox.lastNumber();
      }
      if (context.nowMs() >= leaseEndMs) {
        request(outbox.removedNumber());
      } else if (lastSendableNumber() > outbox.removedNumber()) {
        request(lastSendableNumber());
      }
    } else if (isLeaseRevoked || context.nowMs() >= leaseEndMs) {
      releaseLease();
    }
  }

  private void releaseLease() {
    endLease();
    if (owesRelease) {
      owesRelease = false;
      send.accept(target.shard, new LeaseReleased(id));
    }
  }

  private boolean isInDoubt() {
    return sentNumber > outbox.removedNumber();
  }

  private boolean isTargetReplaced() {
    return context
        .topology()
        .shard(target.shard)
        .map(Target::masterOf)
        .filter(target::equals)
        .isEmpty();
  }

  private void followSlot() {
    Target owner =
        Target.masterOf(context.topology().shardOfSlot(ChannelKeys.SHARED_SLOT).orElseThrow());
    if (!owner.equals(target)) {
      target = owner;
      endLease();
    }
  }

  private void endLease() {
    leaseEndMs = Long.MIN_VALUE;
    isLeaseRevoked = false;
  }

  private void request(long lastNumber) {
    transitionTo(State.AWAITING_RESULT);
    sentNumber = Math.max(sentNumber, lastNumber);
    sentAtMs = context.nowMs();
    owesRelease = true;
    send.accept(
        target.shard, new Forward(id, ++sequence, lastNumber, outbox.commandsUpTo(lastNumber)));
  }

  public void onResult(ForwardResult result) {
    if (state != State.AWAITING_RESULT
        || !result.id().equals(id)
        || result.sequence() != sequence) {
      return;
    }
    boolean hasProgress = result.publishedNumber() > outbox.removedNumber();
    outbox.removeUpTo(result.publishedNumber());
    sentNumber = outbox.removedNumber();
    setSuspended(!result.grantsLease());
    if (result.grantsLease()) {
      // On a slow link, a fixed lease would expire before it arrives.
      leaseEndMs = sentAtMs + Math.max(LEASE_MS, 2 * lastRoundTripMs);
    }
    isLeaseRevoked = !result.grantsLease();
    lastRoundTripMs = context.nowMs() - sentAtMs;
    if (hasProgress) {
      timeoutMs = MIN_TIMEOUT_MS;
      failures = 0;
    }
    if (result.grantsLease() || hasProgress) {
      retryNow();
    } else {
      releaseLease();
      backOff();
    }
  }

  /** Stops taking new messages, and releases the lease when the queued ones are published. */
  public void onLeaseRevoked(String shard, String senderId) {
    if (senderId.equals(id) && shard.equals(target.shard)) {
      isLeaseRevoked = true;
      leaseEndMs = Math.min(leaseEndMs, context.nowMs() + REVOKED_LEASE_MS);
      setSuspended(true);
      advance();
    }
  }

  public void onUnreachable(String shard) {
    if (target != null && shard.equals(target.shard)) {
      endLease();
      if (state == State.AWAITING_RESULT) {
        backOff();
      }
    }
  }

  private void backOff() {
    transitionTo(State.BACKING_OFF);
    endLease();
    context.copy.ports().schedule(BACKOFF.delayMs(++failures), RetryDue.INSTANCE);
  }

  private void endBackoff() {
    if (state == State.BACKING_OFF) {
      retryNow();
    }
  }

  private void retryNow() {
    transitionTo(State.IDLE);
    advance();
  }

  public void onTopology() {
    setSuspended(false);
    failures = 0;
    if (state == State.BACKING_OFF || state == State.AWAITING_RESULT && isTargetReplaced()) {
      retryNow();
    }
  }

  private void setSuspended(boolean suspends) {
    isSuspended = suspends;
    suspendedAtMs = context.nowMs();
    updateAdmission();
  }

  /** Lets the outbox take new messages, unless a handover here or at the receiver waits for it. */
  public void updateAdmission() {
    outbox.setAccepting(
        !isSuspended && !context.isDraining() && context.topology().site().role().ownsStreams());
  }

  public void tick() {
    long nowMs = context.nowMs();
    pauses.values().removeIf(pause -> nowMs - pause.sinceMs >= pause.timeoutMs);
    if (isSuspended && nowMs - suspendedAtMs >= SUSPENSION_MS) {
      setSuspended(false);
    }
    if (confirmedNumber < awaitedNumber && nowMs - awaitedAtMs >= MIN_TIMEOUT_MS) {
      // The wait may have expired, or a fallback may have replaced its policy.
      awaitConfirmation();
    }
    if (state == State.AWAITING_RESULT
        && nowMs - sentAtMs >= timeoutMs
        && !context.peers.isBusy(target.shard)) {
      // The result travels on another connection, whose failure can go unnoticed here.
      timeoutMs = Math.min(2 * timeoutMs, MAX_TIMEOUT_MS);
      retryNow();
    }
    advance();
  }

  /** Drops all messages, because this copy is no longer the master. */
  public void reset() {
    if (!outbox.isEmpty()) {
      giveUp(outbox.lastNumber(), context.shard());
    }
    awaitedNumber = outbox.lastNumber();
    confirmedNumber = awaitedNumber;
    pauses.clear();
    owesRelease = false;
    endLease();
    if (state != State.IDLE) {
      transitionTo(State.IDLE);
    }
  }

  private void giveUp(long lastNumber, String shard) {
    LOG.warn(
        "Subscribers may have missed {} messages of transactions or scripts: {} has a new master",
        lastNumber - outbox.removedNumber(),
        shard);
    outbox.removeUpTo(lastNumber);
  }
}
