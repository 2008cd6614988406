package io.vedette.node.engine.wait;

import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The one service with which a master waits for a replication offset. Confined to the shard's
 * thread.
 *
 * <p>The waits of clients and proxies pass through the shard's mailbox as {@link WaitMessage}s. The
 * waits of subsystems are steps of the shard's own work, so they start and end in its current turn.
 */
public interface Waits {
  /** Sets the receiver of an owner's results. */
  void register(WaiterId.Owner owner, Consumer<WaitResult> receiver);

  /** Sends the shard a client's or proxy's wait. Its GETACK still leaves with the current batch. */
  void send(OffsetWait request);

  /** Starts a subsystem's wait. If it is already met, the result arrives before this returns. */
  void await(OffsetWait request, long nowMs);

  /** Ends the matching waits without a result, even if one of their messages is in the mailbox. */
  void cancel(Predicate<WaiterId> selected);

  /** Asks the copies again for the progress that an owner's waits need. */
  void repeatRequests(WaiterId.Owner owner);

  /** Asks the copies to meet a condition, for a caller that polls {@link #isMet}. */
  void request(OffsetCondition condition, long offset);

  boolean isMet(OffsetCondition condition, long offset);

  /** Returns how many copies have reached the offset of a WAIT or WAITAOF now. */
  WaitCounts counts(OffsetCondition condition, long offset);

  /** Adds a listener that runs after each acknowledgment of a replica. */
  void onAcknowledgment(Runnable listener);
}
