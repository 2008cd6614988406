package io.vedette.store.command;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.Set;

/** Defines which commands a client in subscriber mode may send, and the replies that it gets. */
public final class SubscriberRules {
  /** The commands allowed for a RESP2 subscriber. RESP3 subscribers are not restricted. */
  private static final Set<String> ALLOWED =
      Set.of(
          "ping",
          "subscribe",
          "unsubscribe",
          "psubscribe",
          "punsubscribe",
          "ssubscribe",
          "sunsubscribe",
          "quit",
          "reset");

  private SubscriberRules() {}

  /** The error that refuses a command because its client is a subscriber; null if it may run. */
  public static Refusal refusal(CommandSpec spec, Session session) {
    if (session.kind() != ClientKind.PUBSUB
        || session.protocol() != 2
        || isAllowedToSubscribers(spec)) {
      return null;
    }
    return notAllowed(spec);
  }

  /** Whether a RESP2 subscriber may send the command. */
  public static boolean isAllowedToSubscribers(CommandSpec spec) {
    return ALLOWED.contains(spec.name());
  }

  /** Returns the error for a command that a RESP2 subscriber may not send. */
  public static Refusal notAllowed(CommandSpec spec) {
    return Refusal.of(
        ErrorCode.ERR,
        "Can't execute '"
            + spec.name()
            + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this"
            + " context");
  }

  /**
   * Whether the command replies with subscribe or unsubscribe confirmations, which are sent
   * regardless of CLIENT REPLY.
   */
  public static boolean repliesWithSubscriptionAck(CommandSpec spec) {
    return spec.has(CommandFlag.PUBSUB) && spec.has(CommandFlag.NOSCRIPT);
  }
}
