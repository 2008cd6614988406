package io.vedette.node.proxy.blocking;

import io.vedette.node.proxy.upstream.ReplyBytes;
import io.vedette.protocol.resp.ProxyCommands;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognizes the errors of a shard after which a request is safe to retry: it had no effect, and
 * the command itself is valid.
 */
final class TransientErrors {
  private static final byte[] UNBLOCKED = word("UNBLOCKED");
  private static final List<byte[]> WORDS =
      Stream.of("MASTERDOWN", ProxyCommands.STALE_PROXY, "READONLY", "LOADING", "CROSSSLOT")
          .map(TransientErrors::word)
          .toList();

  private TransientErrors() {}

  private static byte[] word(String code) {
    return ("-" + code).getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Whether an error says that another master, or the same one later, will do what this did not.
   *
   * @param isTaking whether what waited may have taken something before its connection was lost
   */
  static boolean isTransient(byte[] bytes, int from, int to, boolean isTaking) {
    return !isTaking && ReplyBytes.startsWith(UNBLOCKED, bytes, from, to)
        || WORDS.stream().anyMatch(word -> ReplyBytes.startsWith(word, bytes, from, to));
  }
}
