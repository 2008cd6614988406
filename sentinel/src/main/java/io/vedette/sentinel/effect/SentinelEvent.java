package io.vedette.sentinel.effect;

/**
 * An event for operators and clients, published on the channel of the same name as in Redis
 * Sentinel.
 *
 * @param name channel, such as {@code +switch-master}
 * @param payload the message, in Redis Sentinel's format for that event
 */
public record SentinelEvent(String name, String payload) {
  @Override
  public String toString() {
    return name + " " + payload;
  }
}
