package io.vedette.node.proxy.upstream.subscription;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;

/**
 * The parsed header of a Pub/Sub push frame from a shard: a message or a confirmation.
 *
 * @param name the name of the channel, or the pattern for a pattern subscription
 */
record PushFrame(Event event, ChannelKind kind, ChannelName name) {
  enum Event {
    MESSAGE,
    SUBSCRIBED,
    UNSUBSCRIBED
  }

  /** Parses a complete frame; returns null if it is not a Pub/Sub push frame. */
  static PushFrame parse(byte[] bytes, int from, int to) {
    if (bytes[from] != '>' || ReplyBytes.numberOf(bytes, from) < 3) {
      return null;
    }
    int word = ReplyBytes.afterLine(bytes, from);
    int name = end(bytes, word);
    if (bytes[word] != '$' || bytes[name] != '$') {
      return null;
    }
    for (ChannelKind kind : ChannelKind.values()) {
      Event event = event(kind, bytes, word);
      if (event != null) {
        int start = ReplyBytes.afterLine(bytes, name);
        int length = (int) ReplyBytes.numberOf(bytes, name);
        return new PushFrame(event, kind, ChannelName.of(bytes, start, length));
      }
    }
    return null;
  }

  private static Event event(ChannelKind kind, byte[] bytes, int element) {
    int start = ReplyBytes.afterLine(bytes, element);
    int length = (int) ReplyBytes.numberOf(bytes, element);
    if (kind.isMessage(bytes, start, length)) {
      return Event.MESSAGE;
    } else if (kind.isSubscribe(bytes, start, length)) {
      return Event.SUBSCRIBED;
    }
    return kind.isUnsubscribe(bytes, start, length) ? Event.UNSUBSCRIBED : null;
  }

  private static int end(byte[] bytes, int element) {
    return ReplyBytes.afterLine(bytes, element) + (int) ReplyBytes.numberOf(bytes, element) + 2;
  }
}
