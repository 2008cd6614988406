package io.vedette.node.proxy.upstream.once;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.CommandFailure;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.QueueContext;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Resolves the numbered commands that were in flight when a socket was lost. They keep their place
 * in the queue, and nothing is sent or rerouted until the master has answered {@code VEDETTE
 * RESUME}. The outcome of each is then its recorded reply, "not executed" or unknown.
 */
public final class InDoubtResolver {
  /**
   * How long a master is asked again after a transient error. It exceeds the default {@code
   * confirm-timeout-ms}, after which a master that is cut off has lost its lease.
   */
  static final long RETRY_MS = 1500;

  private static final long MAX_RETRY_DELAY_MS = 50;

  /** The delay before the next attempt is this fraction of the time waited so far. */
  private static final int WAITED_DIVISOR = 8;

  private static final long NEVER = Long.MAX_VALUE;

  /** What a master knows about the commands of the previous generation. */
  private record Outcomes(boolean isComplete, long evictedNumber, Map<Long, byte[]> replies) {
    static final Outcomes NONE = new Outcomes(false, 0, Map.of());
  }

  private final QueueContext core;
  private final Carrier upstream;
  private final WriteNumbering numbering;

  /** The random ID of this connection's write sequence; 0 until it is first needed. */
  private long sequenceId;

  private long lastGeneration;

  /** The last generation that a master has accepted. */
  private long generation;

  /**
   * The oldest generation whose "not executed" reports can be trusted. Masters may have lost their
   * records of earlier ones.
   */
  private long trustedSince;

  private boolean hasInDoubt;
  private boolean hasMasterChanged;
  private long slotsLeftAtMs = Long.MIN_VALUE;
  private boolean isResumeSkipped;
  private long failingSinceMs = NEVER;
  private long requestedAtMs;

  private long nextRetryAtMs = Long.MIN_VALUE;

  public InDoubtResolver(QueueContext core, Carrier upstream, WriteNumbering numbering) {
    this.core = core;
    this.upstream = upstream;
    this.numbering = numbering;
  }

  /** Whether the queue may hold commands in doubt. */
  public boolean hasInDoubt() {
    return hasInDoubt;
  }

  public void onSocketLost(PendingQueue queue) {
    numbering.onSocketLost();
    hasInDoubt = false;
    for (int i = 0; i < queue.size(); i++) {
      hasInDoubt |= queue.get(i).isInDoubt();
    }
    isResumeSkipped = false;
    failingSinceMs = NEVER;
  }

  public void onMasterChanged() {
    hasMasterChanged = true;
  }

  public void onSlotsLeft() {
    slotsLeftAtMs = core.nowMs();
  }

  /** Whether the unsent commands must wait for {@link #resumeRequest}. */
  public boolean needsResume(PendingQueue queue, int sent) {
    return hasInDoubt || !isResumeSkipped && numbering.needsResume(queue, sent);
  }

  public boolean isResumeDue() {
    return core.nowMs() >= nextRetryAtMs;
  }

  public byte[] resumeRequest() {
    if (sequenceId == 0) {
      long high = 1L + core.randomBelow(Integer.MAX_VALUE);
      sequenceId = high << Integer.SIZE | core.randomBelow(Integer.MAX_VALUE);
    }
    requestedAtMs = core.nowMs();
    RespArrayBuilder words = new RespArrayBuilder().add(ProxyCommands.VEDETTE);
    words.add(ProxyCommands.RESUME).add(sequenceId).add(++lastGeneration).add(generation);
    return words.toBytes();
  }

  /**
   * Called before a batch is sent. Fails the commands that one master reported as not executed, if
   * the current master may lack that master's history. Weak {@code confirm-writes} policies allow
   * this.
   *
   * @return whether any command was failed
   */
  public boolean failIfVerdictLost(PendingQueue queue, int sent) {
    isResumeSkipped = false;
    long oldestValid = generation == 0 || numbering.isResumed() ? trustedSince : Long.MAX_VALUE;
    if (oldestValid == 0) {
      return false;
    }
    List<PendingCommand> lost =
        queue.removeIf(
            sent,
            each ->
                each.attempt().notExecutedIn() != 0
                    && each.attempt().notExecutedIn() < oldestValid);
    lost.forEach(this::failUnknown);
    return !lost.isEmpty();
  }

  /**
   * Handles the reply to {@link #resumeRequest}. Nothing is in flight.
   *
   * @return the action that answers the commands which were removed from the queue
   */
  public Runnable onResumeReply(PendingQueue queue, byte[] bytes, int from, int to) {
    if (bytes[from] == '*') {
      Outcomes outcomes = parse(Arrays.copyOfRange(bytes, from, to));
      if (!outcomes.isComplete() && generation != 0) {
        trustedSince = lastGeneration;
      }
      generation = lastGeneration;
      failingSinceMs = NEVER;
      numbering.onResumed();
      Runnable answers = resolve(queue, outcomes);
      hasMasterChanged = false;
      return answers;
    }
    failingSinceMs = Math.min(failingSinceMs, requestedAtMs);
    long waitedMs = core.nowMs() - failingSinceMs;
    ShardError error = ShardError.of(bytes, from, to);
    if (waitedMs < RETRY_MS && isTransient(error)) {
      nextRetryAtMs = core.nowMs() + Math.clamp(waitedMs / WAITED_DIVISOR, 1, MAX_RETRY_DELAY_MS);
      return () -> {};
    }
    failingSinceMs = NEVER;
    Runnable answers = giveUp(queue);
    // Send the waiting commands without numbers, so that clients get the master's own errors.
    isResumeSkipped = queue.size() > 0;
    return answers;
  }

  /**
   * Whether to retry after this error. {@code -NOREPLICAS} and {@code -BUSY} are retried only while
   * commands are in doubt; otherwise clients get them without delay.
   */
  private boolean isTransient(ShardError error) {
    return error.isRetryable(false) || hasInDoubt && error.isUnavailable();
  }

  /** Removes the writes in doubt from the queue and returns the action that fails them. */
  public Runnable giveUp(PendingQueue queue) {
    return resolve(queue, Outcomes.NONE);
  }

  private Outcomes parse(byte[] reply) {
    RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(reply);
    boolean isComplete = words.number() <= generation;
    long evictedNumber = words.number();
    Map<Long, byte[]> replies = new HashMap<>();
    while (words.hasNextElement()) {
      replies.put(words.number(), words.word());
    }
    return new Outcomes(isComplete, evictedNumber, replies);
  }

  private Runnable resolve(PendingQueue queue, Outcomes outcomes) {
    hasInDoubt = false;
    Map<UnconfirmedWrites, Long> lastUnknown = lastUnknownWrites(queue, outcomes);
    List<Runnable> answers = new ArrayList<>();
    for (int left = queue.size(); left > 0; left--) {
      PendingCommand pending = queue.removeFirst();
      Runnable answer = pending.isInDoubt() ? resolve(pending, outcomes, lastUnknown) : null;
      if (answer == null) {
        queue.addLast(pending);
      } else {
        answers.add(answer);
      }
    }
    return () -> {
      answers.forEach(Runnable::run);
      if (!answers.isEmpty()) {
        // The master no longer tracks the keys that were read for the recovered replies.
        upstream.invalidateClientCaches();
      }
    };
  }

  /**
   * Returns, by client, the number of the last write that may have taken effect although the master
   * has no record of it.
   */
  private Map<UnconfirmedWrites, Long> lastUnknownWrites(PendingQueue queue, Outcomes outcomes) {
    Map<UnconfirmedWrites, Long> last = new IdentityHashMap<>();
    for (int i = 0; i < queue.size(); i++) {
      PendingCommand pending = queue.get(i);
      if (pending.attempt().number() != 0
          && pending.isWrite()
          && !outcomes.replies().containsKey(pending.attempt().number())
          && (!outcomes.isComplete() || mayHaveMigrated(pending))) {
        last.merge(pending.client().written(), pending.attempt().number(), Math::max);
      }
    }
    return last;
  }

  /** Returns the action that answers a command, or null if the command must be resent. */
  private Runnable resolve(
      PendingCommand pending, Outcomes outcomes, Map<UnconfirmedWrites, Long> lastUnknown) {
    long number = pending.attempt().takeNumber();
    byte[] reply = outcomes.replies().get(number);
    if (reply != null && reply.length > 0) {
      return () -> pending.answer(reply);
    }
    // Subscribers get a message before it is replicated, so a missing record proves nothing.
    if (reply != null
        || pending.attempt().isBusyScript()
        || number <= outcomes.evictedNumber()
        || pending.isWrite() && (!outcomes.isComplete() || pending.request().publishes())) {
      return () -> failUnknown(pending);
    }

    if (pending.isWrite() && mayHaveMigrated(pending)) {
      return () -> pending.queue().fail(pending, CommandFailure.UNKNOWN_AFTER_MIGRATION);
    }
    if (!pending.isWrite() && number < lastUnknown.getOrDefault(pending.client().written(), 0L)) {
      return () ->
          pending
              .queue()
              .fail(
                  pending,
                  outcomes.isComplete()
                      ? CommandFailure.READ_BEFORE_MIGRATED_WRITE
                      : CommandFailure.READ_BEFORE_UNKNOWN_WRITE);
    }
    if (pending.kind() == Kind.WATCHED_EXEC) {
      return () -> pending.answer(ReplyBytes.nullArray(upstream.protocol()));
    }
    if (pending.client().hasAbandoned(pending)) {
      return () -> pending.queue().fail(pending, CommandFailure.ABANDONED);
    }
    pending.attempt().markNotExecuted(pending.isWrite() ? generation : 0);
    pending.onRequeued();
    return null;
  }

  /**
   * Whether the command's slot may have migrated across a change of master. The slot's new owner
   * may then have imported a write that this shard's new master lacks.
   */
  private boolean mayHaveMigrated(PendingCommand pending) {
    return hasMasterChanged
        && (pending.kind() == Kind.TRANSACTION
            ? pending.sinceMs() <= slotsLeftAtMs
            : !core.commandRouting().leadsToKeys(upstream, pending.request().commands()));
  }

  private void failUnknown(PendingCommand pending) {
    pending.queue().fail(pending, CommandFailure.unknownOutcomeOf(pending));
  }
}
