package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.PendingCommand.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what happens to the commands of an upstream connection when its socket is lost. Refused
 * and unsent commands stay queued, and reads in flight are retried. Writes in flight have an
 * unknown outcome. Their error is delayed until a master is known again, so that a client that
 * retries immediately finds one.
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

  /** The shard answered that it may not execute the command now: it was surely not executed. */
  void refused(PendingCommand pending) {
    refused.add(pending);
  }

  /** Has the clients of what was refused wait for its answers before they go on. */
  void holdClients() {
    refused.forEach(MisroutedCommands::holdClient);
  }

  /** Whether a command waits here for anything. */
  boolean isEmpty() {
    return refused.isEmpty() && unknown.isEmpty();
  }

  /**
   * Orders the commands of a connection that stays, none of them in flight.
   *
   * @return what was refused, before what was never sent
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
   * Decides the fate of every command; the connection is gone.
   *
   * @param sent how many of the queue were sent
   * @return the commands for the next connection, in their order
   */
  PendingQueue decide(PendingQueue queue, int sent) {
    PendingQueue rest = takeRefused(false);
    for (int i = 0; i < queue.size(); i++) {
      PendingCommand pending = queue.get(i);
      if (i < sent && pending.isWrite()) {
        log.release(pending);
        unknown.add(pending);
        unknownSinceMs = core.nowMs();
      } else {
        keep(pending, rest, i >= sent && !losesItsWrites(pending));
      }
    }
    return rest;
  }

  private boolean losesItsWrites(PendingCommand pending) {
    return pending.kind == Kind.WAIT && pending.client.written().hasUnconfirmed(upstream.shard());
  }

  /**
   * Puts a command that was surely not executed, or may be asked twice, into the new order.
   *
   * @param confirmable whether what a WAIT waits for can still be confirmed
   */
  private void keep(PendingCommand pending, PendingQueue rest, boolean confirmable) {
    if (pending.isOwn() && pending.kind != Kind.SCRIPT) {
      log.release(pending);
      core.pool().give(pending);
    } else if (pending.kind == Kind.WATCHED_EXEC
        || pending.kind == Kind.WATCHED_READS
        || pending.kind == Kind.WAIT && !confirmable) {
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

  /** Answers the transactions and waits that ended with what they relied on. */
  void answerEnded() {
    while (!ended.isEmpty()) {
      PendingCommand pending = ended.removeFirst();
      boolean isWait = pending.kind == Kind.WAIT;
      core.answer(pending, isWait ? UpstreamWaits.NONE : core.nullArray(upstream.protocol()));
    }
  }

  /** A master is known: writes of unknown fate get their error. */
  void resolveUnknown() {
    while (!unknown.isEmpty()) {
      core.fail(unknown.removeFirst(), UpstreamErrors.unknownFate(upstream.shard().name()));
    }
  }

  /** Time passed: writes of unknown fate do not wait longer than this for a master. */
  void expireUnknown(long timeoutMs) {
    if (!unknown.isEmpty() && core.nowMs() - unknownSinceMs >= timeoutMs) {
      resolveUnknown();
    }
  }
}
