package io.vedette.store.channel;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The three independent Pub/Sub namespaces: channels, patterns and shard channels. */
public enum ChannelKind {
  /** Channels by their exact names. */
  CHANNEL("subscribe", "unsubscribe", "message"),

  /** Glob patterns of channel names. */
  PATTERN("psubscribe", "punsubscribe", "pmessage"),

  /** Channels that belong to the shard of their name's slot. */
  SHARD_CHANNEL("ssubscribe", "sunsubscribe", "smessage");

  private final byte[] subscribe;
  private final byte[] unsubscribe;
  private final byte[] message;

  ChannelKind(String subscribe, String unsubscribe, String message) {
    this.subscribe = subscribe.getBytes(StandardCharsets.US_ASCII);
    this.unsubscribe = unsubscribe.getBytes(StandardCharsets.US_ASCII);
    this.message = message.getBytes(StandardCharsets.US_ASCII);
  }

  /** Whether the bytes are the frame type of a message. */
  public boolean isMessage(byte[] bytes, int offset, int length) {
    return is(message, bytes, offset, length);
  }

  /** Whether the bytes are the frame type of a subscribe confirmation. */
  public boolean isSubscribe(byte[] bytes, int offset, int length) {
    return is(subscribe, bytes, offset, length);
  }

  /** Whether the bytes are the frame type of an unsubscribe confirmation. */
  public boolean isUnsubscribe(byte[] bytes, int offset, int length) {
    return is(unsubscribe, bytes, offset, length);
  }

  private static boolean is(byte[] word, byte[] bytes, int offset, int length) {
    return Arrays.equals(word, 0, word.length, bytes, offset, offset + length);
  }

  byte[] subscribeKeyword() {
    return subscribe;
  }

  byte[] unsubscribeKeyword() {
    return unsubscribe;
  }

  byte[] messageKeyword() {
    return message;
  }
}
