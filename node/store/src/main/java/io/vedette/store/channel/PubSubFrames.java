package io.vedette.store.channel;

import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;

/** Encodes Pub/Sub frames as RESP3 pushes or RESP2 arrays, depending on the buffer's protocol. */
public final class PubSubFrames {
  private PubSubFrames() {}

  public static void subscribe(ReplyBuffer out, ChannelKind kind, ChannelName name) {
    out.array(2);
    out.bulk(kind.subscribeKeyword());
    out.bulk(name.bytes());
  }

  public static void unsubscribe(ReplyBuffer out, ChannelKind kind, ChannelName name) {
    out.array(2);
    out.bulk(kind.unsubscribeKeyword());
    out.bulk(name.bytes());
  }

  /** Writes the command that reports how many proxy clients share a subscription. */
  public static void subscriberCount(
      ReplyBuffer out, ChannelKind kind, ChannelName name, int count) {
    out.array(5);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.HEARERS);
    out.bulk(kind.subscribeKeyword());
    out.bulkLong(count);
    out.bulk(name.bytes());
  }

  /** Writes a subscribe confirmation. The count includes the new subscription. */
  public static void subscribed(ReplyBuffer out, ChannelKind kind, ChannelName name, int count) {
    out.push(3);
    out.bulk(kind.subscribeKeyword());
    out.bulk(name.bytes());
    out.integer(count);
  }

  /** Writes an unsubscribe confirmation. The name is null if there was no subscription. */
  public static void unsubscribed(ReplyBuffer out, ChannelKind kind, ChannelName name, int count) {
    out.push(3);
    out.bulk(kind.unsubscribeKeyword());
    if (name == null) {
      out.nullBulk();
    } else {
      out.bulk(name.bytes());
    }
    out.integer(count);
  }

  /**
   * Writes a message.
   *
   * @param pattern the matching pattern; null unless the kind is {@link ChannelKind#PATTERN}
   */
  public static void message(
      ReplyBuffer out,
      ChannelKind kind,
      ChannelName pattern,
      ChannelName channel,
      byte[] payload,
      int offset,
      int length) {
    out.push(pattern == null ? 3 : 4);
    out.bulk(kind.messageKeyword());
    if (pattern != null) {
      out.bulk(pattern.bytes());
    }
    out.bulk(channel.bytes());
    out.bulk(payload, offset, length);
  }
}
