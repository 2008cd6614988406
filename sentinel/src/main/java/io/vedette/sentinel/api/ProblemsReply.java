package io.vedette.sentinel.api;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the reply to SENTINEL PROBLEMS, a Vedette extension: one map per problem. */
public final class ProblemsReply {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");

  private ProblemsReply() {}

  /** Defers the client's reply until the diagnosis completes or fails. */
  static void send(SentinelControl control, SentinelSession session) {
    Consumer<Future<List<Problem>>> reply = ViewReply.defer(session, ProblemsReply::writeOutcome);
    CompletableFuture<SentinelViews> snapshot = new CompletableFuture<>();
    CompletableFuture<List<Problem>> diagnosis = snapshot.thenCompose(control::problems);
    diagnosis.whenComplete((_, _) -> reply.accept(diagnosis));
    control.snapshot(Optional.empty(), snapshot::complete);
  }

  private static void writeOutcome(Future<List<Problem>> diagnosis, ReplyBuffer out) {
    if (diagnosis.state() == Future.State.SUCCESS) {
      write(diagnosis.resultNow(), out);
    } else {
      LOG.warn("Cannot diagnose the cluster", diagnosis.exceptionNow());
      out.error("ERR cannot diagnose the cluster; see the sentinel's log");
    }
  }

  public static void write(List<Problem> problems, ReplyBuffer out) {
    ViewReply.states(problems.stream().map(Problem::fields).toList(), out);
  }
}
