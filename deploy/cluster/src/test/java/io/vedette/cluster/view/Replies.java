package io.vedette.cluster.view;

import io.vedette.client.Reply;
import java.util.stream.Stream;

/** Builds the replies of a sentinel. */
final class Replies {
  private Replies() {}

  /** Returns an array of replies, integers and strings. */
  static Reply array(Object... items) {
    return new Reply.Many(Stream.of(items).map(Replies::of).toList());
  }

  private static Reply of(Object item) {
    return switch (item) {
      case Reply reply -> reply;
      case Integer number -> new Reply.Number(number);
      default -> new Reply.Text(item.toString());
    };
  }
}
