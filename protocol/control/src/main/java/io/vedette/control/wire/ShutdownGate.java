package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the reaction of a node or sentinel to SIGTERM while its shutdown would leave a shard or
 * the sentinels without a majority. The sentinels decide that.
 *
 * <p>Kubernetes needs this, because it has only one readiness signal, which the client Service
 * uses, and because a StatefulSet replaces a pod even while other pods are down.
 */
public final class ShutdownGate {
  /** The query. Its text is the member's control address; the reply is an objection, or empty. */
  public static final String SUBJECT = "may-stop";

  /** The longest delay in seconds; 0 turns the gate off. */
  public static final Directive<Integer> MAJORITY_TIMEOUT =
      Directive.integer("shutdown-majority-timeout", 0, 0, Integer.MAX_VALUE).immutable();

  /**
   * The seconds after the delay at which the process exits in any case; 0 means never. A supervisor
   * that allows for the delay cannot enforce this itself.
   */
  public static final Directive<Integer> DEADLINE =
      Directive.integer("shutdown-deadline", 0, 0, Integer.MAX_VALUE).immutable();

  /** If no sentinel replies for this long, the database does not depend on this process. */
  static final long MAX_SILENCE_MS = 10_000;

  private static final long RETRY_MS = 500;
  private static final long LOG_INTERVAL_MS = 60_000;
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** The combined reply of the sentinels. */
  private sealed interface Verdict {
    record Allowed() implements Verdict {}

    record Refused(String reason) implements Verdict {}

    record NoReply() implements Verdict {}
  }

  private final Supplier<List<CompletableFuture<String>>> askSentinels;
  private final LongSupplier clockMs;
  private final LongConsumer sleepMs;

  ShutdownGate(
      Supplier<List<CompletableFuture<String>>> askSentinels,
      LongSupplier clockMs,
      LongConsumer sleepMs) {
    this.askSentinels = askSentinels;
    this.clockMs = clockMs;
    this.sleepMs = sleepMs;
  }

  /**
   * Returns a task for the thread that handles SIGTERM. It blocks until the process may stop, and
   * then starts the deadline.
   */
  public static Runnable onSigterm(
      ConfigSet config, Endpoint self, PeerQueries queries, SentinelDirectory sentinels) {
    ShutdownGate gate =
        new ShutdownGate(
            () ->
                sentinels.voters().stream()
                    .map(sentinel -> queries.ask(sentinel, SUBJECT, self.toString()))
                    .toList(),
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            ms -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms)));
    return () -> {
      gate.await(TimeUnit.SECONDS.toMillis(config.get(MAJORITY_TIMEOUT)));
      startDeadline(config.get(DEADLINE));
    };
  }

  /** Returns when the process may stop, or after the timeout. */
  void await(long timeoutMs) {
    long startMs = clockMs.getAsLong();
    long repliedMs = startMs;
    long nextLogMs = startMs;
    for (long nowMs = startMs; nowMs - startMs < timeoutMs; nowMs = clockMs.getAsLong()) {
      switch (verdict(askSentinels.get())) {
        case Verdict.Allowed() -> {
          return;
        }
        case Verdict.NoReply() -> {
          if (nowMs - repliedMs >= MAX_SILENCE_MS) {
            return;
          }
        }
        case Verdict.Refused(String reason) -> {
          repliedMs = nowMs;
          if (nowMs >= nextLogMs) {
            nextLogMs = nowMs + LOG_INTERVAL_MS;
            LOG.warn("Delaying the shutdown: {}. SIGINT stops this process at once.", reason);
          }
        }
      }
      sleepMs.accept(RETRY_MS);
    }
    if (timeoutMs > 0) {
      LOG.warn("Shutting down without the sentinels' consent after {}", MAJORITY_TIMEOUT.name());
    }
  }

  /** A majority overrules a sentinel that cannot reach a member. Otherwise any objection counts. */
  private static Verdict verdict(List<CompletableFuture<String>> replies) {
    CompletableFuture<Void> decided = new CompletableFuture<>();
    AtomicInteger consents = new AtomicInteger();
    CompletableFuture.allOf(
            replies.stream()
                .map(
                    reply ->
                        reply.thenAccept(
                            objection -> {
                              if (objection.isEmpty()
                                  && 2 * consents.incrementAndGet() > replies.size()) {
                                decided.complete(null);
                              }
                            }))
                .toArray(CompletableFuture[]::new))
        .whenComplete((_, _) -> decided.complete(null));
    decided.join();
    if (2 * consents.get() > replies.size()) {
      return new Verdict.Allowed();
    }
    Optional<String> objection =
        replies.stream()
            .map(reply -> reply.exceptionally(_ -> "").join())
            .filter(reason -> !reason.isEmpty())
            .findFirst();
    if (objection.isPresent()) {
      return new Verdict.Refused(objection.get());
    }
    return consents.get() > 0 ? new Verdict.Allowed() : new Verdict.NoReply();
  }

  private static void startDeadline(int seconds) {
    if (seconds == 0) {
      return;
    }
    CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
        .execute(
            () -> {
              LOG.error("Exiting: the shutdown has exceeded {} ({} s)", DEADLINE.name(), seconds);
              Runtime.getRuntime().halt(1);
            });
  }
}
