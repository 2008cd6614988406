package io.vedette.node.engine.reply;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.reply.HeldReplyQueue.Held;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusal.Unconfirmed;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.OrderedSocket;
import io.vedette.store.command.Session;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Holds replies until the writes they depend on are safe: in the append-only file (fsynced under
 * {@code appendfsync always}), and confirmed as {@link WriteConfirmation} requires. One write,
 * fsync or replica acknowledgment releases all the replies that it covers. A reply never waits for
 * another policy's requirements. Confined to the shard's thread.
 */
public final class HeldReplies {
  /**
   * The extra time that a reply to an exactly-once write may wait after the confirmation timeout.
   */
  private static final long GRACE_MS = 1_500;

  private static final Refusal NOT_STORED =
      new Unconfirmed(
          Unconfirmed.EXECUTED_FINAL + "it could not be written to the append-only file.");

  private final HeldReplyQueue[] queues =
      Arrays.stream(ConfirmPolicy.values()).map(HeldReplyQueue::new).toArray(HeldReplyQueue[]::new);
  private final BooleanSupplier mayAcknowledge;
  private final ReplyDelays delays;
  private final Consumer<ClientInputQueue> resume;
  private WriteConfirmation confirmation = WriteConfirmation.NONE;
  private long storedOffset = Durability.NOTHING;
  private long awaitedOffset = Durability.NOTHING;
  private long totalWrites;

  /** The time accumulated by {@link #advanceTime}, so that holding a reply reads no clock. */
  private long nowMs;

  /**
   * @param mayAcknowledge whether a write may be acknowledged right now
   * @param resume resumes a client whose commands may have been waiting
   */
  public HeldReplies(
      BooleanSupplier mayAcknowledge, Consumer<ClientInputQueue> resume, ReplyDelays delays) {
    this.delays = delays;
    this.mayAcknowledge = mayAcknowledge;
    this.resume = resume;
  }

  /** Sets the source of write confirmations. */
  public void setConfirmation(WriteConfirmation confirmation) {
    this.confirmation = confirmation;
  }

  private HeldReplyQueue of(ConfirmPolicy policy) {
    return queues[policy.ordinal()];
  }

  // ---- queries

  public ReplyDelays delays() {
    return delays;
  }

  /** Whether any client's replies may have to wait for a confirmation. */
  public boolean isConfirming() {
    return confirmation.isOn();
  }

  /**
   * Returns the policy that must be satisfied before a reply is sent; {@link ConfirmPolicy#NO} if
   * it need not wait.
   *
   * @param wrote whether the client's commands changed data
   * @param shown the offset up to which the reply exposes other clients' changes
   * @param writtenOffset the end offset of the last write
   */
  public ConfirmPolicy requiredPolicy(
      Session client, boolean wrote, long shown, long writtenOffset) {
    if (!confirmation.isOn()) {
      return ConfirmPolicy.NO;
    }
    if (shown != Durability.NOTHING) {
      ConfirmPolicy ofReads = confirmation.readPolicy(client);
      if (!of(ofReads).isConfirmed(Math.min(shown, writtenOffset))) {
        return ofReads;
      }
    }
    ConfirmPolicy ofWrites = wrote ? confirmation.writePolicy(client) : ConfirmPolicy.NO;
    return of(ofWrites).isConfirmed(writtenOffset) ? ConfirmPolicy.NO : ofWrites;
  }

  /**
   * Returns the offset that a reply must wait for. The parameters are those of {@link
   * #requiredPolicy}.
   */
  public static long offset(boolean wrote, long shown, long writtenOffset) {
    return wrote ? writtenOffset : Math.min(shown, writtenOffset);
  }

  /** Whether this copy's disk allows replies up to the offset. */
  public boolean isStored(long offset) {
    return storedOffset >= offset;
  }

  /**
   * Whether push messages about other clients' writes are held until those writes are confirmed.
   */
  boolean holdsPushes() {
    return confirmation.pushPolicy() != ConfirmPolicy.NO;
  }

  /**
   * Whether any Pub/Sub messages await confirmation and the oldest has waited less than {@code
   * maxMs}.
   */
  public boolean holdsMessagesYoungerThan(long maxMs) {
    OptionalLong oldestMs =
        Stream.of(queues)
            .flatMapToLong(queue -> queue.heldSinceMs(HeldReplies::isMessage).stream())
            .min();
    return oldestMs.isPresent() && nowMs - oldestMs.getAsLong() < maxMs;
  }

  private static boolean isMessage(Held held) {
    return held.isPush && held.client.session().kind() == ClientKind.PUBSUB;
  }

  // ---- hold

  /** Holds the buffered replies until the log is safe up to the offset. */
  public void hold(
      ClientInputQueue client,
      ReplyBuffer reply,
      long offset,
      boolean untilStored,
      ConfirmPolicy policy) {
    if (!MemoryLedger.ofProcess().checkHeldReply(reply.totalBytes())) {
      client.session().socket().abort();
      return;
    }
    byte[] all = reply.hasLargeValues() ? reply.toByteArray() : reply.bytes();
    hold(client, all, (int) reply.totalBytes(), offset, untilStored, policy);
  }

  /** Holds a reply until the log is safe up to the offset. */
  public void hold(
      ClientInputQueue client,
      byte[] reply,
      int length,
      long offset,
      boolean untilStored,
      ConfirmPolicy policy) {
    HeldReplyQueue queue = of(policy);
    OrderedSocket.Part part = client.session().replies().hold(reply, 0, length);
    queue.add(
        new Held(client, part, offset, untilStored, nowMs, delays.batchTimeMs(), totalWrites));
    totalWrites += offset == HeldReplyQueue.OPEN ? 0 : 1;
    awaitedOffset = untilStored ? offset : awaitedOffset;

    request(queue);
  }

  /**
   * Holds a push message caused by the running command until that command's writes are confirmed.
   */
  void holdPush(ClientInputQueue client, byte[] bytes, int offset, int length) {
    byte[] push = new byte[length];
    System.arraycopy(bytes, offset, push, 0, length);
    hold(client, push, length, HeldReplyQueue.OPEN, false, confirmation.pushPolicy());
  }

  /**
   * Assigns an offset to the held push messages, now that the commands run so far are in the log.
   *
   * @param writtenOffset the end offset of the last write
   * @return whether any of them still waits for confirmation
   */
  public boolean settle(long writtenOffset) {
    boolean isAwaited = false;
    for (HeldReplyQueue queue : queues) {
      if (queue.settle(writtenOffset)) {
        request(queue);
        release(queue);
        isAwaited |= queue.isAwaited();
      }
    }
    return isAwaited;
  }

  private void request(HeldReplyQueue queue) {
    if (queue.isAwaited()) {
      confirmation.request(queue.policy);
    }
  }

  // ---- release

  /** Called when this copy's disk allows replies up to the offset. */
  public void onStored(long offset) {
    storedOffset = offset;
    for (HeldReplyQueue queue : queues) {
      release(queue);
    }
  }

  /** Called when the log is confirmed up to the offset under this policy. */
  public void onConfirmed(ConfirmPolicy policy, long offset) {
    of(policy).confirmed(offset);
    release(of(policy));
  }

  /** Returns the offset of the last reply that has had to wait for the disk. */
  public long awaitedOffset() {
    return awaitedOffset;
  }

  /** Whether any reply awaits confirmation under this policy. */
  public boolean isAwaited(ConfirmPolicy policy) {
    return of(policy).isAwaited();
  }

  private void release(HeldReplyQueue queue) {
    if (!queue.hasReleasable(storedOffset)) {
      return;
    }
    delays.record(queue.peek().heldAtMs, queue.policy == ConfirmPolicy.NO);
    boolean may = mayAcknowledge.getAsBoolean();
    while (queue.hasReleasable(storedOffset)) {
      Held next = queue.poll();
      // Reply even if the client has half-closed its connection, because it may still read. A push
      // message acknowledges nothing, so it needs no lease. This matters because a master briefly
      // has no lease whenever it is reappointed.
      if (may || next.isPush) {
        next.client.session().replies().release(next.reply);
      } else {
        next.client.session().socket().abort();
      }
      resumeClient(next.client);
    }
  }

  private void resumeClient(ClientInputQueue client) {
    if (client.current() != null && !client.isBlocked()) {
      resume.accept(client);
    }
  }

  /**
   * Moves held replies to another policy.
   *
   * @param sessionFilter selects the clients whose replies are moved
   */
  public void move(ConfirmPolicy from, ConfirmPolicy to, Predicate<Session> sessionFilter) {
    of(from).move(of(to), sessionFilter, nowMs);
    release(of(from));
    release(of(to));
    request(of(to));
  }

  // ---- failure

  /**
   * Ends the waits for a disk that may never answer. A client that waits for an fsync is
   * disconnected, and one that waits for a write gets an error.
   *
   * @param awaitsFsync whether {@code appendfsync always} applies
   */
  public void drop(boolean awaitsFsync) {
    for (HeldReplyQueue queue : queues) {
      if (awaitsFsync || queue.policy.wantsDisk()) {
        queue
            .takeUnstored(Durability.NOTHING)
            .forEach(held -> held.client.session().socket().abort());
      } else {
        queue.takeUnstored(storedOffset).forEach(held -> refuse(held, NOT_STORED, false));
        release(queue);
      }
    }
    storedOffset = awaitsFsync ? Durability.NOTHING : storedOffset;
  }

  /** Replaces the replies that wait for more than this offset with an error. */
  public void refuseBeyond(ConfirmPolicy policy, long offset, Refusal refusal) {
    of(policy).takeRepliesBeyond(offset).forEach(held -> refuse(held, refusal, false));
    release(of(policy));
  }

  /** Advances the clock that measures how long replies have been held. */
  public void advanceTime(long ms) {
    nowMs += ms;
  }

  /** Whether a reply has awaited confirmation under this policy for at least {@code longestMs}. */
  public boolean isLate(ConfirmPolicy policy, long longestMs) {
    return of(policy).hasWaitedSince(nowMs - longestMs);
  }

  /** Returns whether {@link #refuseLate} has entries to handle. */
  public boolean hasTimedOut(ConfirmPolicy policy, long longestMs) {
    return of(policy).hasOverdue() || isLate(policy, longestMs);
  }

  /**
   * Handles the entries that have awaited confirmation for too long. A reply becomes an error. A
   * subscriber's message keeps waiting, because it must neither be lost nor show an unconfirmed
   * write. Other push messages, such as invalidations, are sent.
   *
   * <p>A proxy with exactly-once writes resolves a timeout by reconnecting, which disturbs all
   * clients of its connection. While this master has its lease, their replies wait longer instead.
   *
   * @param reason the requirement that was not met; it is appended to the error
   * @return the number of held entries that timed out
   */
  public int refuseLate(ConfirmPolicy policy, long longestMs, String reason) {
    HeldReplyQueue queue = of(policy);
    int late = 0;
    while (isLate(policy, longestMs)) {
      Held held = queue.pollLate();
      late += held.isLate ? 0 : 1;
      held.isLate = true;
      Session session = held.client.session();
      if (held.isPush ? session.kind() == ClientKind.PUBSUB : isNumbered(held)) {
        queue.addOverdue(held);
      } else {
        refuse(held, new Unconfirmed(Unconfirmed.EXECUTED + reason), true);
      }
    }
    if (queue.hasOverdue()) {
      boolean hasLease = mayAcknowledge.getAsBoolean();
      for (Held held : queue.takeOverdueReplies(hasLease ? nowMs - longestMs - GRACE_MS : nowMs)) {
        refuse(
            held,
            new Unconfirmed(
                (hasLease ? Unconfirmed.EXECUTED_FINAL : Unconfirmed.EXECUTED) + reason),
            !hasLease);
      }
    }
    return late;
  }

  private static boolean isNumbered(Held held) {
    return held.client.session().numberedCommands() != null;
  }

  /**
   * Replaces every reply that awaits confirmation with an error, because no more confirmations will
   * arrive.
   */
  public void refuseAll(Refusal refusal) {
    List<Held> all =
        Stream.of(queues)
            // Without a lease, a reply that waits for the disk would only delay the proxy.
            .filter(queue -> queue.policy != ConfirmPolicy.NO || !mayAcknowledge.getAsBoolean())
            .flatMap(queue -> queue.takeAll().stream())
            .toList();
    all.forEach(held -> refuse(held, refusal, true));
  }

  private void refuse(Held held, Refusal refusal, boolean isResolvable) {
    delays.record(held.heldAtMs, held.awaitsDisk(storedOffset));
    Session session = held.client.session();
    if (!held.isPush) {
      session.replies().refuse(held.reply, refusal.reply(), isResolvable && isNumbered(held));
    } else if (session.kind() == ClientKind.PUBSUB) {
      // The message may describe a write that is lost, so it cannot be sent. Closing the connection
      // is the only way to tell a subscriber that it has missed a message.
      session.socket().abort();
    } else {
      session.replies().release(held.reply);
    }
    resumeClient(held.client);
  }

  /** Counts further writes for the last held entry, which has the replies to several clients. */
  public void addWrites(int count) {
    totalWrites += count;
  }

  /** Returns the number of writes whose replies have ever been held. */
  public long totalWrites() {
    return totalWrites;
  }

  /** Returns how many of {@link #totalWrites} precede the oldest reply that is still held. */
  public long releasedWrites() {
    long released = totalWrites;
    for (HeldReplyQueue queue : queues) {
      released = queue.size() == 0 ? released : Math.min(released, queue.peek().earlierWrites);
    }
    return released;
  }

  /** Returns the number of held replies. */
  public int size() {
    int size = 0;
    for (HeldReplyQueue queue : queues) {
      size += queue.size();
    }
    return size;
  }

  /** Returns the number of held replies that await confirmation. */
  public int unconfirmed() {
    return size() - of(ConfirmPolicy.NO).size();
  }
}
