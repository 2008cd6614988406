package io.vedette.runtime.config;

import java.net.InetAddress;

/** Parses IP addresses without a DNS lookup. */
public final class IpLiterals {
  private IpLiterals() {}

  /** Returns the address in network byte order; no bytes if the text is not an IP address. */
  public static byte[] parse(String text) {
    try {
      return InetAddress.ofLiteral(text).getAddress();
    } catch (IllegalArgumentException _) {
      return new byte[0];
    }
  }
}
