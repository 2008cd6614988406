package io.vedette.sentinel.api;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.sentinel.view.SentinelViews;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the replies to two Vedette extensions: SENTINEL PROBLEMS has one map per problem, and
 * SENTINEL SURVIVES one string per line.
 */
final class ProblemsReply {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");

  private ProblemsReply() {}

  /** Defers the client's reply until the diagnosis completes or fails. */
  static <T> void send(
      SentinelControl control,
      SentinelSession session,
      Function<SentinelViews, CompletableFuture<T>> diagnose) {
    Consumer<Future<T>> reply = ViewReply.defer(session, ProblemsReply::writeOutcome);
    CompletableFuture<SentinelViews> snapshot = new CompletableFuture<>();
    CompletableFuture<T> diagnosis = snapshot.thenCompose(diagnose);
    diagnosis.whenComplete((_, _) -> reply.accept(diagnosis));
    control.snapshot(Optional.empty(), snapshot::complete);
  }

  private static void writeOutcome(Future<?> diagnosis, ReplyBuffer out) {
    if (diagnosis.state() == Future.State.SUCCESS) {
      ViewReply.write(diagnosis.resultNow(), out);
    } else {
      LOG.warn("Cannot diagnose the cluster", diagnosis.exceptionNow());
      out.error("ERR cannot diagnose the cluster; see the sentinel's log");
    }
  }
}
