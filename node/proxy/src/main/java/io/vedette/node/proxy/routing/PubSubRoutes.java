package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.command.SubscriberRules;
import java.util.ArrayList;
import java.util.List;

/**
 * Handles SUBSCRIBE, UNSUBSCRIBE and their pattern and shard variants in the proxy. There is one
 * instance per event loop.
 */
final class PubSubRoutes {
  private final ProxyCore core;

  PubSubRoutes(ProxyCore core) {
    this.core = core;
  }

  /** The error that refuses a command because its client is a subscriber; null if it may run. */
  static Refusal refusal(ProxySession session, CommandSpec spec) {
    return session.isSubscriber()
            && session.protocol() == 2
            && !SubscriberRules.isAllowedToSubscribers(spec)
        ? SubscriberRules.notAllowed(spec)
        : null;
  }

  /**
   * Begins or ends subscriptions.
   *
   * @return false if the command has to wait until everything before it is answered
   */
  boolean run(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    ChannelKind kind =
        switch (spec.name()) {
          case "psubscribe", "punsubscribe" -> ChannelKind.PATTERN;
          case "ssubscribe", "sunsubscribe" -> ChannelKind.SHARD_CHANNEL;
          default -> ChannelKind.CHANNEL;
        };
    boolean isUnsubscribe = spec.name().endsWith("unsubscribe");
    if (session.hasUnanswered() && (isUnsubscribe || !core.subscribers().mayJoin(session, kind))) {
      return false;
    }
    List<ChannelName> names = new ArrayList<>();
    for (int i = 1; i < batch.argumentCount(command); i++) {
      names.add(ChannelName.of(batch.bytes(), batch.offset(command, i), batch.length(command, i)));
    }
    if (isUnsubscribe) {
      ReplyBuffer out = core.scratch();
      out.protocol(session.protocol());
      core.subscribers().unsubscribe(session, kind, names, out);
      session.output.push(out.bytes(), 0, out.size());
      out.clear();
    } else {
      core.subscribers().subscribe(session, kind, names);
    }
    return true;
  }
}
