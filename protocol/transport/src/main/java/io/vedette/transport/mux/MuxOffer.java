package io.vedette.transport.mux;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reply with which a shard copy agrees to multiplex a connection.
 *
 * @param loop identifies the copy's event loop; one multiplexed connection reaches all copies with
 *     the same value
 * @param muxPort the port number with which a stream addresses this copy
 */
record MuxOffer(long loop, int muxPort) {
  private static final Pattern REPLY = Pattern.compile("\\+TRUNK ([0-9a-f]{16}) (\\d{1,5})");

  /** Formats the offer as the text of a status reply. */
  String text() {
    return "TRUNK " + HexFormat.of().toHexDigits(loop) + " " + muxPort;
  }

  /** Parses a reply line without CRLF; empty if it is not an offer. */
  static Optional<MuxOffer> in(String reply) {
    Matcher words = REPLY.matcher(reply);
    return words.matches()
        ? Optional.of(
            new MuxOffer(
                HexFormat.fromHexDigitsToLong(words.group(1)), Integer.parseInt(words.group(2))))
        : Optional.empty();
  }
}
