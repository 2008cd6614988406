package io.vedette.auth.acl;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The SHA-256 hash of a password. The password itself is not stored. */
public final class PasswordHash {
  private static final int HEX_LENGTH = 64;

  private final String hex;
  private final byte[] bytes;

  private PasswordHash(byte[] bytes) {
    this.bytes = bytes;
    this.hex = HexFormat.of().formatHex(bytes);
  }

  /** Hashes the raw bytes of a password. */
  public static PasswordHash of(byte[] data, int offset, int length) {
    try {
      MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
      sha256.update(data, offset, length);
      return new PasswordHash(sha256.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this Java runtime", e);
    }
  }

  /** Hashes a password that has one char per byte. */
  public static PasswordHash of(String password) {
    byte[] data = password.getBytes(StandardCharsets.ISO_8859_1);
    return of(data, 0, data.length);
  }

  static PasswordHash parse(String hex) throws AccessRuleException {
    if (hex.length() != HEX_LENGTH
        || !hex.chars().allMatch(c -> c >= '0' && c <= '9' || c >= 'a' && c <= 'f')) {
      throw new AccessRuleException(
          "The password hash must be exactly 64 characters and contain only lowercase "
              + "hexadecimal characters");
    }
    return new PasswordHash(HexFormat.of().parseHex(hex));
  }

  byte[] bytes() {
    return bytes;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PasswordHash hash && hash.hex.equals(hex);
  }

  @Override
  public int hashCode() {
    return hex.hashCode();
  }

  /** Returns the hash in hexadecimal, as in ACL files and {@code ACL GETUSER}. */
  @Override
  public String toString() {
    return hex;
  }
}
