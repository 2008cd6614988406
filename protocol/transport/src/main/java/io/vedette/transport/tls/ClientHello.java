package io.vedette.transport.tls;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/** Inspects the first bytes of a connection before a TLS engine is created for it. */
final class ClientHello {
  /** The ALPN name that outgoing connections offer. It selects a queue and grants no access. */
  static final String CLUSTER_PROTOCOL = "vedette-cluster";

  /** The first byte of a TLS handshake. No command starts with it. */
  private static final byte HANDSHAKE = 0x16;

  private static final int LENGTH_OFFSET = 3;
  private static final int HEADER_BYTES = 5;

  private ClientHello() {}

  static boolean isHandshake(ByteBuf bytes) {
    return bytes.isReadable() && bytes.getByte(bytes.readerIndex()) == HANDSHAKE;
  }

  /** Whether the TLS engine would need more bytes to accept or reject the first record. */
  static boolean isPartial(ByteBuf bytes) {
    return !bytes.isReadable(HEADER_BYTES)
        || isHandshake(bytes)
            && !bytes.isReadable(
                HEADER_BYTES + bytes.getUnsignedShort(bytes.readerIndex() + LENGTH_OFFSET));
  }

  static boolean isFromCluster(ByteBuf bytes) {
    // With its length prefix, the name does not match a part of a host name.
    return bytes
        .toString(StandardCharsets.ISO_8859_1)
        .contains((char) CLUSTER_PROTOCOL.length() + CLUSTER_PROTOCOL);
  }
}
