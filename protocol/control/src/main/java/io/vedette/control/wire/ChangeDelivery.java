package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Sends the entries of a {@link SettingsReplication} to all connected processes and waits until
 * they have applied them, so that the reply to a change can follow its effect. The sentinels
 * forward the entries to the processes that are connected to them.
 *
 * <p>A failure only ends the wait, because the replication repeats every change anyway. At most one
 * round runs at a time, and the next one covers all changes that were made meanwhile.
 *
 * <p>Confined to the {@link ControlTransport} thread, except where a method states otherwise.
 */
final class ChangeDelivery {
  /** Below the 2 s after which some client libraries give up on a command. */
  static final int TIMEOUT_MS = 1_000;

  private final SettingsReplication replication;
  private final PeerQueries queries;
  private final Executor thread;
  private final Predicate<Endpoint> isConnected;
  private final BooleanSupplier isSuspended;
  private final String mergeSubject;
  private final String forwardSubject;

  /** The callers that wait for the next round, and the peers that they have named. */
  private final List<CompletableFuture<Void>> waiting = new ArrayList<>();

  private final Set<Endpoint> directPeers = new HashSet<>();
  private boolean isRoundRunning;

  /**
   * @param name the kind of entries, which is part of the protocol
   * @param isSuspended whether this process must not exchange entries yet
   */
  ChangeDelivery(
      String name,
      SettingsReplication replication,
      PeerQueries queries,
      Executor thread,
      Predicate<Endpoint> isConnected,
      BooleanSupplier isSuspended) {
    this.replication = replication;
    this.queries = queries;
    this.thread = thread;
    this.isConnected = isConnected;
    this.isSuspended = isSuspended;
    this.mergeSubject = "merge-" + name;
    this.forwardSubject = "forward-" + name;
    queries.answer(mergeSubject, encoded -> receive(encoded, List.of()));
    queries.answer(forwardSubject, encoded -> receive(encoded, replication.dependents()));
  }

  /** See {@link SettingsReplication#deliver}. Thread-safe. */
  CompletableFuture<Void> deliver(Collection<Endpoint> peers) {
    CompletableFuture<Void> delivered = new CompletableFuture<>();
    thread.execute(() -> {
      waiting.add(delivered);
      directPeers.addAll(peers);
      startRound();
    });
    return withTimeout(delivered);
  }

  /** Sends the entries to one peer, and fails if it does not reply. Thread-safe. */
  CompletableFuture<String> sendTo(Endpoint peer) {
    return CompletableFuture.supplyAsync(replication::encode, thread)
        .thenCompose(encoded -> queries.ask(peer, mergeSubject, encoded));
  }

  private void startRound() {
    if (isRoundRunning || waiting.isEmpty()) {
      return;
    }
    isRoundRunning = true;
    List<CompletableFuture<Void>> covered = List.copyOf(waiting);
    directPeers.addAll(replication.dependents());
    directPeers.removeAll(replication.sentinels());
    withTimeout(
            CompletableFuture.allOf(
                replication.whenApplied(),
                send(forwardSubject, replication.sentinels()),
                send(mergeSubject, directPeers)))
        .thenRunAsync(
            () -> {
              covered.forEach(caller -> caller.complete(null));
              isRoundRunning = false;
              startRound();
            },
            thread);
    waiting.clear();
    directPeers.clear();
  }

  private CompletableFuture<String> receive(String encoded, Collection<Endpoint> forwardTo) {
    if (!isSuspended.getAsBoolean()) {
      replication.merge(encoded);
    }
    return withTimeout(
            CompletableFuture.allOf(replication.whenApplied(), send(mergeSubject, forwardTo)))
        .thenApply(_ -> "");
  }

  private CompletableFuture<Void> send(String subject, Collection<Endpoint> peers) {
    if (peers.isEmpty() || isSuspended.getAsBoolean()) {
      return CompletableFuture.completedFuture(null);
    }
    String encoded = replication.encode();
    return CompletableFuture.allOf(
        peers.stream()
            .filter(isConnected)
            .map(peer -> queries.ask(peer, subject, encoded))
            .toArray(CompletableFuture[]::new));
  }

  private static CompletableFuture<Void> withTimeout(CompletableFuture<Void> work) {
    return work.exceptionally(_ -> null).completeOnTimeout(null, TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }
}
