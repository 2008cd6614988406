package io.vedette.sentinel.api;

import io.vedette.protocol.health.Problem;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the replies to two Vedette extensions: SENTINEL PROBLEMS has one map per problem, and
 * SENTINEL SURVIVES one string per line.
 */
public final class ProblemsReply {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");

  private ProblemsReply() {}

  static void send(SentinelControl control, SentinelSession session) {
    send(control, session, control::problems, ProblemsReply::write);
  }

  static void sendFaultTolerance(SentinelControl control, SentinelSession session) {
    send(
        control,
        session,
        control::faultTolerance,
        (lines, out) -> {
          out.array(lines.size());
          lines.forEach(out::bulk);
        });
  }

  /** Defers the client's reply until the diagnosis completes or fails. */
  private static <T> void send(
      SentinelControl control,
      SentinelSession session,
      Function<SentinelViews, CompletableFuture<T>> diagnose,
      BiConsumer<T, ReplyBuffer> write) {
    Consumer<Future<T>> reply =
        ViewReply.defer(session, (outcome, out) -> writeOutcome(outcome, write, out));
    CompletableFuture<SentinelViews> snapshot = new CompletableFuture<>();
    CompletableFuture<T> diagnosis = snapshot.thenCompose(diagnose);
    diagnosis.whenComplete((_, _) -> reply.accept(diagnosis));
    control.snapshot(Optional.empty(), snapshot::complete);
  }

  private static <T> void writeOutcome(
      Future<T> diagnosis, BiConsumer<T, ReplyBuffer> write, ReplyBuffer out) {
    if (diagnosis.state() == Future.State.SUCCESS) {
      write.accept(diagnosis.resultNow(), out);
    } else {
      LOG.warn("Cannot diagnose the cluster", diagnosis.exceptionNow());
      out.error("ERR cannot diagnose the cluster; see the sentinel's log");
    }
  }

  public static void write(List<Problem> problems, ReplyBuffer out) {
    ViewReply.states(problems.stream().map(Problem::fields).toList(), out);
  }
}
