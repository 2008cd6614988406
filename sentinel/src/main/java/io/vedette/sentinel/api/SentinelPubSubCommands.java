package io.vedette.sentinel.api;

import io.vedette.protocol.resp.ReplyBuffer;
import java.util.List;

/** Implements event subscriptions and PUBLISH, which Redis sentinels use for hello messages. */
final class SentinelPubSubCommands {
  static final String HELLO_CHANNEL = "__sentinel__:hello";
  private final ApiContext context;

  SentinelPubSubCommands(ApiContext context) {
    this.context = context;
  }

  List<ApiCommand> all() {
    return List.of(
        ApiCommand.of("subscribe", (s, args, out) -> Subscribers.subscribe(s, args, false, out)),
        ApiCommand.of("psubscribe", (s, args, out) -> Subscribers.subscribe(s, args, true, out)),
        ApiCommand.of(
            "unsubscribe", (s, args, out) -> Subscribers.unsubscribe(s, args, false, out)),
        ApiCommand.of(
            "punsubscribe", (s, args, out) -> Subscribers.unsubscribe(s, args, true, out)),
        ApiCommand.of("publish", this::publish));
  }

  private void publish(SentinelSession session, String[] args, ReplyBuffer out) {
    if (args[1].equals(HELLO_CHANNEL)) {
      out.integer(context.clients().publish(args[1], args[2]));
    } else {
      out.error("ERR Only HELLO messages are accepted by Sentinel instances.");
    }
  }
}
