package io.vedette.sentinel.effect;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Vote;
import io.vedette.sentinel.consensus.LedgerEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Enforces the write-ahead rule: holds back votes and acceptances until all earlier ledger events
 * are on disk. Other effects pass through immediately, so a slow disk delays only voting. That
 * includes proposals: the leader writes while its followers do, and counts its own acceptance once
 * it is durable.
 *
 * <p>One write is in flight at a time. Events that arrive meanwhile are merged into the next write
 * (group commit). Only the newest event of each kind is kept, because a later vote rules out
 * earlier epochs and a newer topology replaces an older one. The queue therefore stays short
 * however slow the disk is. Messages that have waited too long are dropped: the requester has timed
 * out and retries.
 */
public final class WriteAhead {
  /**
   * How long a message may wait for the disk, and how long one fsync may take before voting stops.
   */
  public static final int WAIT_TIMEOUT_MS = 10_000;

  /** Replaces {@link #WAIT_TIMEOUT_MS} as the limit for voting while writes fail with an error. */
  static final int ERROR_TIMEOUT_MS = 1_000;

  private record Held(long write, long sinceMs, Effect.Send send) {}

  private final Deque<Held> held = new ArrayDeque<>();
  private final Map<Class<?>, LedgerEvent> next = new LinkedHashMap<>();
  private List<LedgerEvent> inFlight = List.of();
  private long writes;
  private long waitingSinceMs;

  private boolean stalled;
  private String problemReason = "";
  private boolean isStallReported;

  /** Takes new effects and returns those that can be executed now. */
  public List<Effect> pass(List<Effect> effects, long nowMs) {
    List<Effect> ready = new ArrayList<>(effects.size());
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist(List<LedgerEvent> events)) {

        events.forEach(event -> next.put(event.getClass(), event));
      } else if (effect instanceof Effect.Send send && isPromise(send.message()) && isWriting()) {
        hold(send, nowMs);
      } else {
        ready.add(effect);
      }
    }
    write(ready, nowMs);
    return ready;
  }

  private static boolean isPromise(ControlMessage message) {
    return switch (message) {
      case Vote vote -> vote.granted();
      case Accepted accepted -> accepted.granted();
      default -> false;
    };
  }

  private boolean isWriting() {
    return !inFlight.isEmpty() || !next.isEmpty();
  }

  private void hold(Effect.Send send, long nowMs) {
    held.removeIf(old -> nowMs - old.sinceMs >= WAIT_TIMEOUT_MS);
    if (held.stream().noneMatch(old -> old.send.equals(send))) {
      held.add(new Held(next.isEmpty() ? writes : writes + 1, nowMs, send));
    }
  }

  private void write(List<Effect> ready, long nowMs) {
    if (inFlight.isEmpty() && !next.isEmpty()) {
      inFlight = List.copyOf(next.values());
      next.clear();
      waitingSinceMs = nowMs;
      writes++;
      ready.add(new Effect.Persist(inFlight));
    }
  }

  /** Marks the last {@link Effect.Persist} as complete and returns its events. */
  public List<LedgerEvent> onPersisted() {
    List<LedgerEvent> written = inFlight;
    inFlight = List.of();

    stalled = false;
    return written;
  }

  /**
   * Returns the messages that the last write unblocked, and the next write. Call after {@link
   * #onPersisted}.
   */
  public List<Effect> release(long nowMs) {
    List<Effect> ready = new ArrayList<>();
    while (!held.isEmpty() && held.peek().write <= writes) {
      Held free = held.poll();
      if (nowMs - free.sinceMs < WAIT_TIMEOUT_MS) {
        ready.add(free.send);
      }
    }
    write(ready, nowMs);
    return ready;
  }

  /**
   * Records that disk writes are failing or have recovered.
   *
   * @param reason the error message; empty if the disk works again
   */
  public void setDiskError(String reason) {
    problemReason = reason;
  }

  /**
   * Checks whether the disk is stalled. This happens only on ticks, because by then all earlier
   * messages in the mailbox have been processed, including write completions.
   */
  public void tick(long nowMs) {
    // The journal fsyncs each event separately.
    long slowTimeoutMs = (long) WAIT_TIMEOUT_MS * Math.max(1, inFlight.size());
    stalled = pendingMs(nowMs) >= (problemReason.isEmpty() ? slowTimeoutMs : ERROR_TIMEOUT_MS);
    if (stalled) {
      // A stalled sentinel withdraws its unsent votes, and resumes its lease grants.
      held.clear();
    }
  }

  /** Returns how long the write in flight has taken so far; 0 if there is none. */
  public long pendingMs(long nowMs) {
    return inFlight.isEmpty() ? 0 : nowMs - waitingSinceMs;
  }

  /** Returns whether the disk is so slow, or failing, that the sentinel must stop voting. */
  public boolean isStalled() {
    return stalled;
  }

  /** Describes the disk stall; empty if there is none. */
  public String stallReason(long nowMs) {
    return stalled
        ? "a disk write has been pending for "
            + pendingMs(nowMs) / 1_000
            + " s"
            + (problemReason.isEmpty() ? "" : ": " + problemReason)
        : "";
  }

  /** Emits an event if a stall has begun or ended since the last call. */
  public void reportStall(long nowMs, Outbox out) {
    if (isStalled() != isStallReported) {
      isStallReported = !isStallReported;
      out.emit(
          isStallReported ? "+disk-stalled" : "-disk-stalled",
          isStallReported ? "#voting suspended: " + stallReason(nowMs) : "#voting resumed");
    }
  }
}
