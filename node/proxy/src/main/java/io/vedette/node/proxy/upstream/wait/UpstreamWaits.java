package io.vedette.node.proxy.upstream.wait;

import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.CommandFailure;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.QueueContext;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.WaitingStatus;
import io.vedette.store.command.ClientUnblocker;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the requests that are blocked on a shard: {@code VEDETTE WAIT}, {@code WAITAOF}, and
 * commands that block on keys.
 *
 * <p>When the socket is lost, the first two continue on the next master after a handover. Otherwise
 * they return 0 replicas, because their writes can no longer be confirmed. A command that blocks on
 * keys may have removed an element and lost only the reply. With exactly-once writes it returns to
 * the queue, in doubt. After a handover it has removed nothing and continues. Otherwise it fails.
 */
public final class UpstreamWaits {
  /** The reply of a wait that no replica is known to have confirmed. */
  public static final byte[] NONE = ":0\r\n".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] HEAD =
      (">3\r\n$" + ProxyCommands.WAIT_PUSH.length() + "\r\n" + ProxyCommands.WAIT_PUSH + "\r\n:")
          .getBytes(StandardCharsets.US_ASCII);

  private final QueueContext core;
  private final Carrier upstream;

  private final Map<Long, PendingCommand> begun = new HashMap<>();

  /** The waits that can continue on another master, by ID. */
  private final Map<Long, MovableWait> movable = new HashMap<>();

  /** The write numbers of the waits whose replies the master records, by ID. */
  private final Map<Long, Long> numbers = new HashMap<>();

  /** Whether the master has reported a handover, so that it serves no blocked command any more. */
  private boolean isMasterFenced;

  /** Whether the master has reported any handover on this socket, even of an earlier epoch. */
  private boolean hasHandoverReport;

  public UpstreamWaits(QueueContext core, Carrier upstream) {
    this.core = core;
    this.upstream = upstream;
  }

  /** Encodes a request that assigns a wait ID to the next command or cancels that wait. */
  public static byte[] request(String subcommand, long id) {
    return CommandText.of(ProxyCommands.VEDETTE, subcommand, Long.toString(id));
  }

  /** Encodes a request to unblock a command, whose reply then arrives as a push frame. */
  public static byte[] interruption(long id, boolean byError) {
    return CommandText.of(
        ProxyCommands.VEDETTE,
        ProxyCommands.UNBLOCK,
        Long.toString(id),
        byError ? ClientUnblocker.ERROR : ClientUnblocker.TIMEOUT);
  }

  public boolean isMasterFenced() {
    return isMasterFenced;
  }

  public void onHandoverReport(boolean isCurrent) {
    hasHandoverReport = true;
    isMasterFenced = isCurrent;
  }

  public void setMasterFenced(boolean isFenced) {
    isMasterFenced = isFenced;
  }

  /** Records that the old master has served none of the commands that still block on keys. */
  public void markUnserved() {
    isMasterFenced = true;
    numbers.keySet().removeIf(id -> begun.get(id).mayWaitForKeys());
  }

  public int size() {
    return begun.size();
  }

  /** Returns how long the oldest transaction has been waiting for its result; 0 if none is. */
  public long longestTransactionMs() {
    return begun.values().stream()
        .filter(wait -> wait.kind() == Kind.TRANSACTION)
        .mapToLong(wait -> core.nowMs() - wait.sinceMs())
        .max()
        .orElse(0);
  }

  /** Registers a wait that has blocked; returns false if the reply is already its result. */
  public boolean tryRegisterWait(PendingCommand wait, long number, byte[] reply, int from, int to) {
    if (reply[from] != '+') {
      return false;
    }
    begun.put(wait.waitId(), wait);
    wait.onBlocked();
    if (wait.mayWaitForKeys() || wait.waitsForReplicas()) {
      Map<Integer, String> pinned = WaitingStatus.pinnedArguments(reply, from, to);
      byte[] request =
          pinned.isEmpty()
              ? wait.request().copy()
              : BufferedRequest.replaceArguments(wait.request().commands(), pinned);
      movable.put(wait.waitId(), new MovableWait(request, core.nowMs()));
      wait.client().onArgumentsPinned(wait, pinned);
    }
    if (number != 0) {
      numbers.put(wait.waitId(), number);
    }
    if (!keepsRequest(wait)) {
      wait.request().release();
    }
    wait.client().onBlocked(wait, upstream);
    return true;
  }

  /**
   * Whether the request stays in the resend buffer. Only a numbered transaction does, because its
   * wait is short.
   */
  private boolean keepsRequest(PendingCommand wait) {
    return wait.kind() == Kind.TRANSACTION && numbers.containsKey(wait.waitId());
  }

  /** Cancels the waits of a disconnected client, which might otherwise never end. */
  public void forget(Requester gone) {
    if (!begun.isEmpty()) {
      List<PendingCommand> waits = begun.values().stream().filter(w -> w.client() == gone).toList();
      waits.forEach(this::cancel);
    }
  }

  private void cancel(PendingCommand wait) {
    if (wait.popSource() != null) {
      // The result is still needed: an element that is already in transit must be put back.
      interrupt(wait.waitId(), false);
      return;
    }
    if (begun.remove(wait.waitId()) == null) {
      return;
    }
    movable.remove(wait.waitId());
    numbers.remove(wait.waitId());
    wait.client().onUnblocked(wait);
    upstream.addInternal(Kind.UNBLOCK, request(ProxyCommands.UNBLOCK, wait.waitId()));
    wait.answer(NONE);
  }

  /** Unblocks a command, unless it has already finished. */
  public void interrupt(long id, boolean byError) {
    MovableWait wait = movable.get(id);
    if (wait != null && begun.get(id).mayWaitForKeys()) {
      wait.unblock(byError);
      upstream.addInternal(Kind.UNBLOCK, interruption(id, byError));
    }
  }

  /**
   * Called when slots have left the shard. Commands blocked on their keys move to the new owner.
   */
  public void onSlotsLeft() {
    movable.forEach((id, wait) -> {
      byte[] request = wait.request;
      if (begun.get(id).mayWaitForKeys()
          && !core.commandRouting()
              .leadsToKeys(upstream, BufferedRequest.parse(request, 0, request.length, -1))) {
        wait.leaves();
        upstream.addInternal(Kind.UNBLOCK, interruption(id, true));
      }
    });
  }

  /** Handles a push frame that ends a registered wait; ignores any other. */
  public void onPush(byte[] bytes, int from, int to) {
    for (int i = 0; i < HEAD.length; i++) {
      if (from + i >= to || bytes[from + i] != HEAD[i]) {
        return;
      }
    }
    int idFrom = from + HEAD.length;
    int idTo = lineEnd(bytes, idFrom, to);
    if (!Decimal.isLong(bytes, idFrom, idTo - idFrom)) {
      return;
    }
    long id = Decimal.parse(bytes, idFrom, idTo - idFrom);
    int countFrom = idTo + 2;
    if (ShardError.of(bytes, countFrom, to) == ShardError.UNCONFIRMED && numbers.containsKey(id)) {
      upstream.abandonSocket();
      return;
    }
    PendingCommand wait = begun.remove(id);
    MovableWait request = movable.remove(id);
    if (wait != null) {
      numbers.remove(id);
      wait.client().onUnblocked(wait);
    }
    if (request != null
        && wait.mayWaitForKeys()
        && !isAbandonedPop(wait)
        && request.shouldContinue(
            bytes, countFrom, to, upstream.isExactlyOnce() || hasHandoverReport)) {
      wait.queue().prepareResend(wait, request.remainingRequest(core.nowMs()));
      wait.queue().onWaitInterrupted(wait);
      return;
    }
    boolean isReply = countFrom < to && ":*-".indexOf(bytes[countFrom]) >= 0;
    if (wait != null && (isReply || wait.mayWaitForKeys())) {
      wait.answer(bytes, countFrom, to);
    } else if (wait != null) {
      wait.answer(NONE);
    }
  }

  /** Whether a resent command could only pop elements that would have to be put back. */
  private static boolean isAbandonedPop(PendingCommand wait) {
    return wait.popSource() != null && wait.client().hasAbandoned(wait);
  }

  /**
   * Returns the waits that can continue after a lost socket to the head of the queue, oldest first.
   */
  public void requeueResumable(PendingQueue queue) {
    List<PendingCommand> resumable =
        begun.values().stream()
            .filter(this::isResumable)
            .sorted(Comparator.comparingLong(wait -> -wait.waitId()))
            .toList();
    for (PendingCommand wait : resumable) {
      begun.remove(wait.waitId());
      MovableWait request = movable.remove(wait.waitId());
      if (request != null) {
        wait.queue().prepareResend(wait, request.remainingRequest(core.nowMs()));
      }
      wait.attempt().setNumber(numbers.getOrDefault(wait.waitId(), 0L), false);
      queue.addFirst(wait);
      wait.client().onUnblocked(wait);
    }
    numbers.clear();
  }

  /** Whether all waits can continue after a lost socket. */
  public boolean areResumable() {
    return begun.values().stream().allMatch(this::isResumable);
  }

  private boolean isResumable(PendingCommand wait) {
    return numbers.containsKey(wait.waitId())
        || wait.followsHandover(upstream.shard())
        || isMasterFenced && wait.mayWaitForKeys()
        || wait.kind() == Kind.BLOCKING_READ && upstream.isExactlyOnce();
  }

  public void onConnectionLost() {
    PendingCommand[] all = begun.values().toArray(PendingCommand[]::new);
    hasHandoverReport = false;
    begun.clear();
    movable.clear();
    for (PendingCommand wait : all) {
      wait.client().onUnblocked(wait);
      if (wait.kind() != Kind.WAIT) {
        wait.queue().fail(wait, CommandFailure.unknownOutcomeOf(wait));
      } else {
        wait.answer(NONE);
      }
    }
  }

  private static int lineEnd(byte[] bytes, int from, int to) {
    int i = from;
    while (i < to && bytes[i] != '\r') {
      i++;
    }
    return i;
  }
}
