package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reroutes the queued commands of an upstream connection whose keys have migrated to another shard,
 * or whose scripts need undeclared keys on other shards.
 *
 * <p>Rerouting waits until nothing is in flight; otherwise a command that is refused later would
 * end up behind its successors. Meanwhile the affected clients are paused, so that their new
 * commands cannot reach the new shard first.
 */
final class MisroutedCommands {
  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

  private final UpstreamContext core;
  private final UpstreamConnection upstream;
  private List<PendingCommand> taken = List.of();
  private boolean expected;
  private boolean left;

  /** Whether commands were refused because of their keys, so that no backoff is needed. */
  private boolean isMasterHealthy;

  MisroutedCommands(UpstreamContext core, UpstreamConnection upstream) {
    this.core = core;
    this.upstream = upstream;
  }

  static void holdClient(PendingCommand pending) {
    if (!pending.isOwn()) {
      pending.client.pauseUntilAnswered();
    }
  }

  /** Called when blocked commands are requeued; their slots may have moved meanwhile. */
  void onWaitsRequeued() {
    expected = true;
  }

  /** Called when slots have moved to another shard. */
  void onSlotsLeft() {
    expected = true;
    left = true;
  }

  /** Records that a command's scripts need undeclared keys on other shards. */
  void onUndeclaredKeys(PendingCommand pending, List<byte[]> keys) {
    if (!isWatchRelated(pending)) {
      pending.missingKeys = keys;
      holdClient(pending);
      expected = true;
    }
    isMasterHealthy = true;
  }

  /**
   * Records that a transaction has locked a command's keys. The command then waits as a {@link
   * LockedCommand}.
   */
  void locked(PendingCommand pending, List<byte[]> keys) {
    pending.lockedKeys = keys;
    holdClient(pending);
    expected = true;
    isMasterHealthy = true;
  }

  /** Whether commands were refused because of locked or undeclared keys. */
  boolean areFromHealthyMaster() {
    return isMasterHealthy;
  }

  /**
   * Takes all queued commands if any may be misrouted. None may be in flight. Call {@link #send}
   * next.
   *
   * @return the commands that stay in the connection's queue
   */
  PendingQueue takeOut(PendingQueue queue) {
    isMasterHealthy = false;
    if (!expected) {
      return queue;
    }
    expected = false;
    List<PendingCommand> all = new ArrayList<>(taken);
    while (queue.size() > 0) {
      all.add(queue.removeFirst());
    }
    taken = all;
    return queue;
  }

  /**
   * Whether the command is rerouted as a cross-shard transaction. That starts later than a plain
   * command, so the client's next commands must wait.
   */
  private boolean becomesTransaction(PendingCommand pending, Set<Requester> scattered) {
    return !pending.isOwn()
        && pending.kind != Kind.WAIT
        && !isWatchRelated(pending)
        && (pending.outermost().isBarrier && scattered.contains(pending.client)
            || core.needsTransaction(pending.commands()));
  }

  /**
   * Returns the clients with a barrier whose order this connection no longer keeps, because some of
   * their commands leave it.
   */
  private Set<Requester> scatteredClients(List<PendingCommand> all) {
    Set<Requester> withBarrier = Collections.newSetFromMap(new IdentityHashMap<>());
    all.stream()
        .filter(pending -> pending.outermost().isBarrier)
        .forEach(pending -> withBarrier.add(pending.client));
    return all.stream()
        .filter(pending -> withBarrier.contains(pending.client))
        .filter(pending -> !core.isRoutedCorrectly(upstream, pending.commands()))
        .map(pending -> pending.client)
        .collect(Collectors.toSet());
  }

  /** Each refusal of a script would make the connection resend all commands behind it. */
  private static void skipShardIfBarrier(PendingCommand pending) {
    if (pending.isBarrier && pending.missingKeys == null && !isWatchRelated(pending)) {
      pending.missingKeys = List.of();
    }
  }

  private static boolean isWatchRelated(PendingCommand pending) {
    return pending.kind == Kind.WATCH
        || pending.kind == Kind.WATCHED_EXEC
        || pending.kind == Kind.WATCHED_READS;
  }

  /**
   * Reroutes the misrouted commands and returns the others to the upstream connection. All are
   * handled in order, because a command that is split may leave a subrequest on this connection. If
   * watched keys have moved, their transaction is aborted. Client-side caches are invalidated,
   * because this shard no longer reports changes to moved keys.
   */
  void send() {
    if (left) {
      left = false;
      upstream.invalidateClientCaches();
    }
    List<PendingCommand> all = taken;
    taken = List.of();
    send(all);
  }

  private void send(List<PendingCommand> all) {
    Map<Requester, List<PendingCommand>> behind = new IdentityHashMap<>();
    List<LockedCommand> locked = new ArrayList<>();
    List<PendingCommand> lacking = new ArrayList<>();
    Set<Requester> scattered = scatteredClients(all);
    for (PendingCommand pending : all) {
      List<PendingCommand> waiting = pending.isOwn() ? null : behind.get(pending.client);
      boolean isVoid = isWatchRelated(pending) && upstream.watch().isBroken();
      if (waiting != null) {
        waiting.add(pending);
      } else if (pending.lockedKeys != null) {
        locked.add(new LockedCommand(core, upstream, pending, this::send));
        behind.put(pending.client, locked.getLast().behind());
      } else if (pending.missingKeys != null || becomesTransaction(pending, scattered)) {
        List<PendingCommand> later = new ArrayList<>();
        behind.put(pending.client, later);
        boolean wasRefused = pending.missingKeys != null;
        pending.behind =
            () -> {
              // Restart the timeouts: time spent behind the client's own earlier command does not
              // count.
              later.forEach(each -> each.sinceMs = core.nowMs());
              if (wasRefused) {
                later.forEach(MisroutedCommands::skipShardIfBarrier);
              }
              send(later);
            };
        lacking.add(pending);
      } else if (pending.isOwn()
          || !isVoid && core.isRoutedCorrectly(upstream, pending.commands())) {
        upstream.requeue(pending);
      } else if (pending.kind == Kind.WAIT) {
        upstream.release(pending);
        core.answer(pending, UpstreamWaits.NONE);
      } else if (isWatchRelated(pending)) {
        upstream.watch().markBroken();
        upstream.release(pending);
        core.answer(pending, pending.kind == Kind.WATCH ? OK : core.nullArray(upstream.protocol()));
      } else {
        core.reroute(upstream, pending);
      }
    }
    // Handle these last. They can fail at once, so the client's later commands must already be
    // queued behind them.
    lacking.forEach(pending -> core.reroute(upstream, pending));
    locked.forEach(LockedCommand::reserve);
  }
}
