package io.vedette.runtime.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Disconnects clients when output that cannot wait exceeds the limits of {@link MemoryBudgets}: the
 * replies to writes, and Pub/Sub messages. Guarded by the ledger's lock.
 */
final class OutputLimit {

  /** A client has stopped reading if it has accepted nothing for this many ticks. */
  private static final int STOPPED_TICKS = 4;

  private final MemoryLedger ledger;
  private final ReservationPool replies;
  private final ReservationPool messages;
  private final AtomicLong broadcastBytes;

  /** Spares the search for a client to disconnect while all of them read. */
  private boolean mayHaveStoppedClient;

  OutputLimit(
      MemoryLedger ledger,
      ReservationPool replies,
      ReservationPool messages,
      AtomicLong broadcastBytes) {
    this.ledger = ledger;
    this.replies = replies;
    this.messages = messages;
    this.broadcastBytes = broadcastBytes;
  }

  void onTick(Reservation one) {
    mayHaveStoppedClient |= hasStopped(one);
  }

  private static boolean hasStopped(Reservation one) {
    return one.stalledTicks >= STOPPED_TICKS && one.isRevocable();
  }

  void onGrown(Reservation grown) {
    MemoryBudgets budgets = ledger.budgets();
    long bytes = replies.bytes() + messages.bytes() + broadcastBytes.get();
    if (bytes <= (mayHaveStoppedClient ? budgets.outputBytes() : budgets.peakOutputBytes())) {
      return;
    }
    List<Reservation> all = new ArrayList<>(replies.reservations());
    all.addAll(messages.reservations());
    long unsentBytes = 0;
    long revokedBytes = 0;
    // One reply is exempt, so that a value above the limit can be read.
    long exemptBytes = 0;
    for (Reservation each : all) {
      // Closing clients does not help against output that cannot be revoked.
      bytes -= each.isProtected ? each.bytes : 0;
      unsentBytes += each.isProtected ? 0 : each.totalBytes();
      revokedBytes += each.isRevoked() ? each.totalBytes() : 0;
      exemptBytes = Math.max(exemptBytes, each.isRevocable() ? each.largestGrowthBytes : 0);
    }
    bytes -= exemptBytes;
    Optional<Reservation> stopped =
        all.stream().filter(OutputLimit::hasStopped).max(Reservation.BY_SIZE);
    mayHaveStoppedClient = stopped.isPresent();
    // One script can publish any amount before the revoked connections have closed.
    long peakBytes = grown.kind() == MemoryKind.MESSAGES ? bytes : bytes - revokedBytes;
    if (stopped.isPresent() && bytes - revokedBytes > budgets.outputBytes()) {
      stopped.get().revoke();
    } else if (peakBytes > budgets.peakOutputBytes()
        && grown.totalBytes() >= Math.min(unsentBytes / all.size(), budgets.replyBytes() / 2)) {
      // The process is about to run out of memory, so a client that is far behind gets no more.
      grown.revoke();
    }
  }
}
