package io.vedette.sentinel.api;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.sentinel.view.SentinelViews;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Builds a reply from a snapshot of the sentinel's state. */
final class ViewReply {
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

  /** Writes an instance's fields as bulk strings: a map in RESP3, a flat array in RESP2. */
  static void state(Map<String, String> fields, ReplyBuffer out) {
    out.map(fields.size());
    fields.forEach((field, value) -> {
      out.bulk(field);
      out.bulk(value);
    });
  }

  static void states(Collection<? extends Map<String, String>> states, ReplyBuffer out) {
    out.array(states.size());
    states.forEach(fields -> state(fields, out));
  }
}
