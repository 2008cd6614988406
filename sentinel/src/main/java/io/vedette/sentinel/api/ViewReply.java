package io.vedette.sentinel.api;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.runtime.json.Document;
import io.vedette.runtime.json.DocumentField;
import io.vedette.sentinel.view.SentinelViews;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Builds a reply from a snapshot of the sentinel's state. */
public final class ViewReply {
  static final String UNKNOWN_MASTER = "ERR No such master with that name";

  private ViewReply() {}

  /** Writes a reply from the newest state. */
  @FunctionalInterface
  interface Writer {
    void write(SentinelViews views, ReplyBuffer out);
  }

  /** Defers the client's reply, and sends it when a snapshot is available. */
  static void send(SentinelControl control, SentinelSession session, Writer writer) {
    send(control, session, Optional.empty(), writer);
  }

  /** Sends a reply from a snapshot that is limited to one master, if a name is given. */
  static void send(
      SentinelControl control, SentinelSession session, Optional<String> master, Writer writer) {
    control.snapshot(master, defer(session, writer::write));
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
