package io.vedette.control;

import io.vedette.control.wire.PeerQueries;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.process.MemberContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the reaction of a node or sentinel to SIGTERM while its shutdown would leave a shard or
 * the sentinels without a majority. The sentinels decide that, and let one member of a group stop
 * at a time.
 *
 * <p>Kubernetes needs this, because it has only one readiness signal, which the client Service
 * uses, and because a StatefulSet replaces a pod even while other pods are down.
 */
public final class ShutdownGate {
  /** The query. Its text is the member's control address; the reply is an objection, or empty. */
  public static final String SUBJECT = "may-stop";

  /**
   * The query with which a stopping member keeps its grant. Its text is the member's control
   * address. The reply is ignored, so the error of a 0.6 sentinel is harmless.
   */
  public static final String RENEWAL_SUBJECT = "stopping";

  /** The longest delay in seconds; 0 turns the gate off. */
  public static final Directive<Integer> MAJORITY_TIMEOUT =
      Directive.integer("shutdown-majority-timeout", 0, 0, Integer.MAX_VALUE).immutable();

  /**
   * The seconds after the delay at which the process exits in any case; 0 means never. A supervisor
   * that allows for the delay cannot enforce this itself.
   */
  public static final Directive<Integer> DEADLINE =
      Directive.integer("shutdown-deadline", 0, 0, Integer.MAX_VALUE).immutable();

  /**
   * Unless all sentinels consent at once, the process stops only after this long without an
   * objection. A sentinel that stalls or restarts must not release a process that the database
   * still needs, and one that has just crashed may still count as healthy for the others.
   */
  static final long QUIET_MS = 10_000;

  /** Without a deadline, a node that cannot save keeps running. It must not keep its grant. */
  private static final int DEFAULT_GRANT_SECONDS = 600;

  private static final long RETRY_MS = 500;
  private static final long LOG_INTERVAL_MS = 60_000;
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final Function<String, List<CompletableFuture<String>>> querySentinels;
  private final LongSupplier clockMs;
  private final LongConsumer sleepMs;

  ShutdownGate(
      Function<String, List<CompletableFuture<String>>> querySentinels,
      LongSupplier clockMs,
      LongConsumer sleepMs) {
    this.querySentinels = querySentinels;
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
            subject ->
                sentinels.voters().stream()
                    .map(sentinel ->
                        sentinel.equals(self)
                            ? queries.queryLocally(subject, self.toString())
                            : queries.ask(sentinel, subject, self.toString()))
                    .toList(),
            MonotonicClock::nowMs,
            ms -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms)));
    return () -> {
      gate.await(TimeUnit.SECONDS.toMillis(config.get(MAJORITY_TIMEOUT)));
      int deadlineSeconds = config.get(DEADLINE);
      startDeadline(deadlineSeconds);
      if (config.get(MAJORITY_TIMEOUT) > 0) {
        long grantMs =
            TimeUnit.SECONDS.toMillis(
                deadlineSeconds > 0 ? deadlineSeconds : DEFAULT_GRANT_SECONDS);
        Thread.ofPlatform().name("stop-grant").daemon().start(() -> gate.renewGrant(grantMs));
      }
    };
  }

  /** Returns when the process may stop, or after the timeout. */
  void await(long timeoutMs) {
    long startMs = clockMs.getAsLong();
    long quietSinceMs = startMs;
    long nextLogMs = startMs;
    boolean hasBeenRefused = false;
    for (long nowMs = startMs; nowMs - startMs < timeoutMs; nowMs = clockMs.getAsLong()) {
      List<CompletableFuture<String>> queries = querySentinels.apply(SUBJECT);
      List<String> replies = awaitReplies(queries);
      boolean haveAllReplied = !replies.isEmpty() && replies.size() == queries.size();
      Optional<String> rejectionReason =
          replies.stream().filter(reply -> !reply.isEmpty()).findFirst();
      if (rejectionReason.isPresent()) {
        hasBeenRefused = true;
        quietSinceMs = nowMs;
        if (nowMs >= nextLogMs) {
          nextLogMs = nowMs + LOG_INTERVAL_MS;
          LOG.warn(
              "Delaying the shutdown: {}. SIGINT stops this process at once.",
              rejectionReason.get());
        }
      } else if (!hasBeenRefused && haveAllReplied || nowMs - quietSinceMs >= QUIET_MS) {
        return;
      }
      sleepMs.accept(RETRY_MS);
    }

    if (timeoutMs > 0) {
      LOG.warn("Shutting down without the sentinels' consent after {}", MAJORITY_TIMEOUT.name());
    }
  }

  /** Keeps the other members waiting until this process exits, but at most for this long. */
  void renewGrant(long durationMs) {
    long startMs = clockMs.getAsLong();
    try {
      while (clockMs.getAsLong() - startMs < durationMs) {
        awaitReplies(querySentinels.apply(RENEWAL_SUBJECT));
        sleepMs.accept(RETRY_MS);
      }
    } catch (RejectedExecutionException _) {
      // The transport has closed, so the sentinels will see that this process is down.
    }
  }

  /** Returns the replies of the sentinels that answer before the query times out. */
  private static List<String> awaitReplies(List<CompletableFuture<String>> queries) {
    return queries.stream()
        .flatMap(reply -> reply.thenApply(Stream::of).exceptionally(_ -> Stream.empty()).join())
        .toList();
  }

  private static void startDeadline(int seconds) {
    if (seconds == 0) {
      return;
    }
    MemberContext member = MemberContext.current();
    CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
        .execute(() -> {
          if (!member.isHalted()) {
            LOG.error("Exiting: the shutdown has exceeded {} ({} s)", DEADLINE.name(), seconds);
            member.halt(1);
          }
        });
  }
}
