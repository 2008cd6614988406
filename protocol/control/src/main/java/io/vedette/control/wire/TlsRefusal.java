package io.vedette.control.wire;

import java.util.Arrays;
import java.util.Optional;

/**
 * The reasons why a control port rejects a TLS ClientHello. Each is sent as a fatal TLS alert,
 * which takes no cryptography.
 */
enum TlsRefusal {
  /** The alert {@code handshake_failure}. */
  NO_SECRET(40, "the peer has no secret (check control-secret-file)"),
  /** The alert {@code access_denied}. */
  OTHER_DATABASE(49, "the peer has the same secret but belongs to another database"),
  /** The alert {@code unrecognized_name}. */
  OTHER_SECRET(112, "the peer has a different secret (check control-secret-file)");

  static final int ALERT_BYTES = 7;

  private final int code;
  private final String reason;

  TlsRefusal(int code, String reason) {
    this.code = code;
    this.reason = reason;
  }

  static Optional<TlsRefusal> ofAlert(byte[] record) {
    return Arrays.stream(values()).filter(each -> Arrays.equals(each.alert(), record)).findAny();
  }

  /** Returns the TLS record: type, version, length, level and description. */
  byte[] alert() {
    return new byte[] {0x15, 3, 3, 0, 2, 2, (byte) code};
  }

  /** Returns the explanation for the operator, worded to suit both ends of the connection. */
  String reason() {
    return reason;
  }
}
