package io.vedette.node.proxy.upstream.subscription;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.protocol.resp.ProxyCommands;

/**
 * The content of a {@link ProxyCommands#EPOCH_PUSH}.
 *
 * @param senderEpoch the epoch in which the sender was appointed; 0 if its shard was removed
 * @param source the shard from which the sender received slots in this epoch; empty for none
 */
record EpochMarker(long epoch, long senderEpoch, String source) {
  private static final byte[] HEAD =
      ReplyBytes.ascii(">4\r\n$5\r\n" + ProxyCommands.EPOCH_PUSH + "\r\n");

  /** Returns null for any other frame. */
  static EpochMarker parse(byte[] bytes, int from, int to) {
    if (!ReplyBytes.startsWith(HEAD, bytes, from, to)) {
      return null;
    }
    int epoch = from + HEAD.length;
    int senderEpoch = ReplyBytes.afterLine(bytes, epoch);
    String source = ReplyBytes.textOf(bytes, ReplyBytes.afterLine(bytes, senderEpoch));
    return new EpochMarker(
        ReplyBytes.numberOf(bytes, epoch), ReplyBytes.numberOf(bytes, senderEpoch), source);
  }

  boolean isFence() {
    return epoch > senderEpoch;
  }

  boolean isRemoval() {
    return isFence() && senderEpoch == 0;
  }

  boolean isMove() {
    return !source.isEmpty();
  }
}
