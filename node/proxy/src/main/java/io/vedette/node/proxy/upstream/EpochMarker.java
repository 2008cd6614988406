package io.vedette.node.proxy.upstream;

import io.vedette.protocol.resp.ProxyCommands;

/**
 * The content of a {@link ProxyCommands#EPOCH_PUSH}.
 *
 * @param source the shard from which the sender received slots in this epoch; empty for a fence
 */
record EpochMarker(long epoch, String source) {
  private static final byte[] HEAD =
      ReplyBytes.ascii(">3\r\n$5\r\n" + ProxyCommands.EPOCH_PUSH + "\r\n");

  /** Returns null for any other frame. */
  static EpochMarker parse(byte[] bytes, int from, int to) {
    if (!ReplyBytes.startsWith(HEAD, bytes, from, to)) {
      return null;
    }
    int epoch = from + HEAD.length;
    String source = ReplyBytes.textOf(bytes, ReplyBytes.afterLine(bytes, epoch));
    return new EpochMarker(ReplyBytes.numberOf(bytes, epoch), source);
  }

  boolean isFence() {
    return source.isEmpty();
  }
}
