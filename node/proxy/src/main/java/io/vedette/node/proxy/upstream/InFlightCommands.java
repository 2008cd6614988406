package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.UpstreamErrors;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.ResendBuffer;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what happens to the commands of an upstream connection when its socket is lost. Refused
 * and unsent commands stay queued, and reads in flight are retried. Numbered commands stay queued
 * for {@code InDoubtCommands}. Other writes in flight have an unknown outcome. Their error is
 * delayed until a master is known again, so that a client that retries immediately finds one.
 *
 * <p>No command is answered while these decisions are made, because a client that receives its last
 * reply may close the upstream connection.
 */
final class InFlightCommands {
  private final UpstreamContext core;
  private final UpstreamConnection upstream;
  private final ResendBuffer log;
  private final List<PendingCommand> refused = new ArrayList<>();
  private final ArrayDeque<PendingCommand> unknown = new ArrayDeque<>();
  private final ArrayDeque<PendingCommand> ended = new ArrayDeque<>();
  private long unknownSinceMs;

  InFlightCommands(UpstreamContext core, UpstreamConnection upstream, ResendBuffer log) {
    this.core = core;
    this.upstream = upstream;
    this.log = log;
  }

  /** Records a command that the shard refused for now, and therefore certainly did not execute. */
  void refused(PendingCommand pending) {
    refused.add(pending);
  }

  /** Pauses the clients of refused commands until those commands are answered. */
  void holdClients() {
    refused.forEach(MisroutedCommands::holdClient);
  }

  /** Whether there are no refused commands and no writes with an unknown outcome. */
  boolean isEmpty() {
    return refused.isEmpty() && unknown.isEmpty();
  }

  /**
   * Orders the commands for a retry on the same connection. None of them may be in flight.
   *
   * @return the refused commands, followed by the unsent ones
   */
  PendingQueue takeForRetry(PendingQueue queue) {
    PendingQueue rest = takeRefused(true);
    for (int i = 0; i < queue.size(); i++) {
      rest.addLast(queue.get(i));
    }
    return rest;
  }

  private PendingQueue takeRefused(boolean connected) {
    PendingQueue rest = new PendingQueue();
    for (PendingCommand pending : refused) {
      if (connected && pending.kind == Kind.UNBLOCK) {
        sendAgain(pending, rest);
      } else {
        keep(pending, rest, connected);
      }
    }
    refused.clear();
    return rest;
  }

  /**
   * Decides what happens to each command after the connection is lost.
   *
   * @param sent how many commands of the queue were sent
   * @return the commands to send on the next connection, in order
   */
  PendingQueue decide(PendingQueue queue, int sent) {
    PendingQueue rest = takeRefused(false);
    for (int i = 0; i < queue.size(); i++) {
      PendingCommand pending = queue.get(i);
      if (pending.number != 0) {
        sendAgain(pending, rest);
      } else if (i < sent && pending.isWrite()) {
        log.release(pending);
        unknown.add(pending);
        unknownSinceMs = core.nowMs();
      } else {
        keep(pending, rest, i >= sent && !isWaitForUnconfirmedWrites(pending));
      }
    }
    return rest;
  }

  private boolean isWaitForUnconfirmedWrites(PendingCommand pending) {
    return pending.kind == Kind.WAIT && pending.client.written().hasUnconfirmed(upstream.shard());
  }

  /**
   * Requeues a command that was certainly not executed or is safe to retry, unless it depended on
   * the lost connection.
   *
   * @param confirmable whether the writes that a WAIT waits for can still be confirmed
   */
  private void keep(PendingCommand pending, PendingQueue rest, boolean confirmable) {
    if (pending.isOwn() && pending.kind != Kind.SCRIPT) {
      log.release(pending);
      core.pool().give(pending);
    } else if (pending.kind == Kind.WATCHED_EXEC
        || pending.kind == Kind.WATCHED_READS
        || pending.kind == Kind.WAIT
            && !confirmable
            && !pending.followsHandover(upstream.shard())) {
      log.release(pending);
      ended.add(pending);
    } else {
      sendAgain(pending, rest);
    }
  }

  private static void sendAgain(PendingCommand pending, PendingQueue rest) {
    pending.skip = 0;
    pending.refused = false;
    rest.addLast(pending);
  }

  /** Answers the watched transactions and WAITs that cannot continue on a new connection. */
  void failNonResumable() {
    while (!ended.isEmpty()) {
      PendingCommand pending = ended.removeFirst();
      boolean isWait = pending.kind == Kind.WAIT;
      core.answer(pending, isWait ? UpstreamWaits.NONE : core.nullArray(upstream.protocol()));
    }
  }

  /** Fails the writes with an unknown outcome. Called once a master is known again. */
  void resolveUnknown() {
    while (!unknown.isEmpty()) {
      core.fail(unknown.removeFirst(), UpstreamErrors.unknownOutcome(upstream.shard().name()));
    }
  }

  /** Fails the writes with an unknown outcome if they have waited this long for a master. */
  void expireUnknown(long timeoutMs) {
    if (!unknown.isEmpty() && core.nowMs() - unknownSinceMs >= timeoutMs) {
      resolveUnknown();
    }
  }
}
