package io.vedette.node.engine;

import io.vedette.node.engine.HeldReplyQueue.Held;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.OrderedSocket;
import io.vedette.store.command.Session;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Holds replies until the writes they depend on are safe: fsynced locally under {@code appendfsync
 * always}, and confirmed as {@link WriteConfirmation} requires. One fsync or replica acknowledgment
 * releases all the replies that it covers. A reply never waits for another policy's requirements.
 * Confined to the shard's thread.
 */
public final class HeldReplies {
  private final HeldReplyQueue[] queues =
      Arrays.stream(ConfirmPolicy.values()).map(HeldReplyQueue::new).toArray(HeldReplyQueue[]::new);
  private final BooleanSupplier mayAcknowledge;
  private final Consumer<ClientInputQueue> resume;
  private WriteConfirmation confirmation = WriteConfirmation.NONE;
  private long durableOffset = Durability.NOTHING;

  /** The time that has passed, as it was said: no clock is read for a reply. */
  private long nowMs;

  /**
   * @param mayAcknowledge whether a write may be acknowledged at this very moment
   * @param resume goes on with a client whose commands may have waited
   */
  public HeldReplies(BooleanSupplier mayAcknowledge, Consumer<ClientInputQueue> resume) {
    this.mayAcknowledge = mayAcknowledge;
    this.resume = resume;
  }

  /** Says who confirms what is written. */
  public void setConfirmation(WriteConfirmation now) {
    confirmation = now;
  }

  private HeldReplyQueue of(ConfirmPolicy policy) {
    return queues[policy.ordinal()];
  }

  // ---- ask

  /** Whether anybody's replies may have to wait for a confirmation. */
  boolean isConfirming() {
    return confirmation.isOn();
  }

  /**
   * What must be confirmed before a reply may leave; {@link ConfirmPolicy#NO}: nothing.
   *
   * @param wrote whether its commands changed data
   * @param shown up to where it shows others' changes
   * @param writtenOffset where the last write ends
   */
  ConfirmPolicy requiredPolicy(Session client, boolean wrote, long shown, long writtenOffset) {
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

  /** Up to where the stream must be safe for that; the parameters are the same. */
  static long offset(boolean wrote, long shown, long writtenOffset) {
    return wrote ? writtenOffset : Math.min(shown, writtenOffset);
  }

  /** Whether everything up to the offset is on this copy's disk. */
  boolean isDurable(long offset) {
    return durableOffset >= offset;
  }

  /** Whether clients hear of others' writes only when these are confirmed. */
  boolean holdsPushes() {
    return confirmation.pushPolicy() != ConfirmPolicy.NO;
  }

  // ---- hold

  /** Keeps what was written until everything up to the offset is safe. */
  void hold(
      ClientInputQueue client,
      ReplyBuffer reply,
      long offset,
      boolean untilDurable,
      ConfirmPolicy policy) {
    byte[] all = reply.hasLargeValues() ? reply.toByteArray() : reply.bytes();
    hold(client, all, (int) reply.totalBytes(), offset, untilDurable, policy);
  }

  /** Keeps a reply until everything up to the offset is safe. */
  void hold(
      ClientInputQueue client,
      byte[] reply,
      int length,
      long offset,
      boolean untilDurable,
      ConfirmPolicy policy) {
    HeldReplyQueue queue = of(policy);
    try {
      OrderedSocket.Part part = client.session().replies().hold(reply, 0, length);
      queue.add(new Held(client, part, offset, untilDurable, nowMs));
    } catch (OutOfMemoryError e) {
      // As where its socket finds no memory: this client goes, not the process.
      client.session().socket().abort();
      return;
    }
    request(queue);
  }

  /** Keeps what a client is told of the command that runs, until what that writes is confirmed. */
  void holdPush(ClientInputQueue client, byte[] bytes, int offset, int length) {
    byte[] push = new byte[length];
    System.arraycopy(bytes, offset, push, 0, length);
    hold(client, push, length, HeldReplyQueue.OPEN, false, confirmation.pushPolicy());
  }

  /**
   * What has run so far is in the log.
   *
   * @param writtenOffset where its last write ends
   */
  public void settle(long writtenOffset) {
    for (HeldReplyQueue queue : queues) {
      if (queue.settle(writtenOffset)) {
        request(queue);
        release(queue);
      }
    }
  }

  private void request(HeldReplyQueue queue) {
    if (queue.isAwaited()) {
      confirmation.request(queue.policy);
    }
  }

  // ---- release

  /** Everything up to the offset is on this copy's disk. */
  public void onDurable(long offset) {
    durableOffset = offset;
    for (HeldReplyQueue queue : queues) {
      release(queue);
    }
  }

  /** Everything up to the offset is confirmed as the policy asks. */
  public void onConfirmed(ConfirmPolicy policy, long offset) {
    of(policy).confirmed(offset);
    release(of(policy));
  }

  /** Whether somebody waits for a confirmation by this policy. */
  public boolean isAwaited(ConfirmPolicy policy) {
    return of(policy).isAwaited();
  }

  private void release(HeldReplyQueue queue) {
    if (!queue.hasSafe(durableOffset)) {
      return;
    }
    boolean may = mayAcknowledge.getAsBoolean();
    while (queue.hasSafe(durableOffset)) {
      Held next = queue.poll();
      // Also of one that sends nothing more: it may still take its replies.
      if (may) {
        next.client.session().replies().release(next.reply);
      } else {
        next.client.session().socket().abort();
      }
      goOn(next.client);
    }
  }

  private void goOn(ClientInputQueue client) {
    if (client.current() != null && !client.isBlocked()) {
      resume.accept(client);
    }
  }

  /**
   * Has replies wait for another policy from now on.
   *
   * @param whose the clients that it concerns
   */
  public void move(ConfirmPolicy from, ConfirmPolicy to, Predicate<Session> whose) {
    of(from).move(of(to), whose, nowMs);
    release(of(from));
    release(of(to));
    request(of(to));
  }

  // ---- failure

  /** What waits may never become durable: these clients are left without a reply. */
  public void drop() {
    durableOffset = Durability.NOTHING;
    for (HeldReplyQueue queue : queues) {
      queue.takeUndurable().forEach(held -> held.client.session().socket().abort());
    }
  }

  /** Lets time pass, where somebody looks at how long replies wait. */
  public void advanceTime(long ms) {
    nowMs += ms;
  }

  /** Whether somebody has waited for so long for a confirmation by this policy. */
  public boolean isLate(ConfirmPolicy policy, long longestMs) {
    return of(policy).hasWaitedSince(nowMs - longestMs);
  }

  /**
   * Who has waited too long for a confirmation gets an error instead of each reply.
   *
   * @return how many that were
   */
  public int refuseLate(ConfirmPolicy policy, long longestMs, String error) {
    int late = 0;
    while (isLate(policy, longestMs)) {
      refuse(of(policy).poll(), error);
      late++;
    }
    return late;
  }

  /** Nobody will confirm anything any more: all who wait for it get an error for each reply. */
  public void refuseAll(String error) {
    List<Held> all =
        Stream.of(queues)
            .filter(queue -> queue.policy != ConfirmPolicy.NO)
            .flatMap(queue -> queue.takeAll().stream())
            .toList();
    all.forEach(held -> refuse(held, error));
  }

  private void refuse(Held held, String error) {
    OrderedSocket replies = held.client.session().replies();
    if (held.isPush) {
      replies.discard(held.reply);
    } else {
      replies.refuse(held.reply, error);
    }
    goOn(held.client);
  }

  /** Replies that wait. */
  public int size() {
    int size = 0;
    for (HeldReplyQueue queue : queues) {
      size += queue.size();
    }
    return size;
  }

  /** Those of them that wait for a confirmation. */
  public int unconfirmed() {
    return size() - of(ConfirmPolicy.NO).size();
  }
}
