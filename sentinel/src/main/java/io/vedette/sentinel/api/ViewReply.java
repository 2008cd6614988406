package io.vedette.sentinel.api;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.runtime.json.Document;
import io.vedette.runtime.json.DocumentField;
import io.vedette.sentinel.monitor.QuorumCheck;
import io.vedette.sentinel.view.SentinelViews;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds a reply from a snapshot of the sentinel's state. */
public final class ViewReply {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");

  private ViewReply() {}

  /** Defers the client's reply, and sends it when a snapshot is available. */
  static void send(
      SentinelControl control,
      SentinelSession session,
      BiConsumer<SentinelViews, ReplyBuffer> writer) {
    control.snapshot(Optional.empty(), defer(session, writer));
  }

  /** Like {@link #send}, for a value that {@link #write} accepts. */
  static void sendValue(
      SentinelControl control, SentinelSession session, Function<SentinelViews, ?> value) {
    send(control, session, (views, out) -> write(value.apply(views), out));
  }

  /** Like {@link #sendValue}, for a value that needs queries to other processes. */
  static <T> void sendDiagnosis(
      SentinelControl control,
      SentinelSession session,
      Function<SentinelViews, CompletableFuture<T>> diagnose) {
    Consumer<Object> reply = defer(session, ViewReply::write);
    CompletableFuture<SentinelViews> snapshot = new CompletableFuture<>();
    snapshot
        .thenCompose(diagnose)
        .<Object>thenApply(it -> it)
        .exceptionally(ViewReply::logFailure)
        .thenAccept(reply);
    control.snapshot(Optional.empty(), snapshot::complete);
  }

  private static Refusal logFailure(Throwable failure) {
    LOG.warn("Cannot diagnose the cluster", failure);
    return Refusal.error("cannot diagnose the cluster; see the sentinel's log");
  }

  /** Defers the client's reply, and returns the callback that writes and sends it. */
  static <T> Consumer<T> defer(SentinelSession session, BiConsumer<T, ReplyBuffer> writer) {
    int protocol = session.protocol();
    session.defer();
    return result -> {
      ReplyBuffer out = new ReplyBuffer();
      out.protocol(protocol);
      writer.accept(result, out);
      session.wire.answer(out.toByteArray());
    };
  }

  /** Writes a tree of values. Documents and maps are flat arrays in RESP2. */
  public static void write(Object value, ReplyBuffer out) {
    switch (value) {
      case null -> out.nullBulk();
      case Document document -> write(document.fields(), DocumentField::hyphenate, out);
      case Map<?, ?> map -> write(map, UnaryOperator.identity(), out);
      case Collection<?> items -> {
        out.array(items.size());
        items.forEach(item -> write(item, out));
      }
      case Refusal refusal -> out.error(refusal);
      case QuorumCheck check -> check.writeTo(out);
      case Boolean isSet -> out.integer(isSet ? 1 : 0);
      case Number number -> out.integer(number.longValue());
      case FeatureLevel level -> out.integer(level.number());
      default -> out.bulk(value.toString());
    }
  }

  private static void write(Map<?, ?> map, UnaryOperator<String> naming, ReplyBuffer out) {
    out.map(map.size());
    map.forEach((name, value) -> {
      out.bulk(naming.apply(name.toString()));
      write(value, out);
    });
  }
}
