package io.vedette.node.engine.wait;

import io.vedette.protocol.resp.ReplyBuffer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The one service with which a master waits for a replication offset. Confined to the shard's
 * thread.
 *
 * <p>{@link AwaitOffset} and {@link WaitResult} are handled in the shard's current turn instead of
 * passing through its mailbox. The request for acknowledgments therefore leaves together with the
 * batch's writes, and no role change can come between a command and its wait.
 */
public interface Waits {
  /** Sets the receiver of an owner's results. */
  void register(WaiterId.Owner owner, Consumer<WaitResult> receiver);

  /** Starts a wait. If its condition is already met, the result arrives before this returns. */
  void await(AwaitOffset request, long nowMs);

  /** Ends the matching waits without a result. */
  void cancel(Predicate<WaiterId> selected);

  /** Asks the copies again for the progress that an owner's waits need. */
  void repeatRequests(WaiterId.Owner owner);

  /** Asks the copies to meet a condition, for a caller that polls {@link #isMet}. */
  void request(OffsetCondition condition, long offset);

  boolean isMet(OffsetCondition condition, long offset);

  /** Writes the reply of WAIT or WAITAOF: how many copies have reached the offset now. */
  void writeCounts(OffsetCondition condition, long offset, ReplyBuffer reply);

  /** Adds a listener that runs after each acknowledgment of a replica. */
  void onAcknowledgment(Runnable listener);
}
