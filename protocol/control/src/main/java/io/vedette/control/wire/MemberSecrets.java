package io.vedette.control.wire;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The shared secrets with which the processes of one database authenticate each other. A process
 * presents the first secret and accepts any of them, which allows secret rotation without downtime.
 */
record MemberSecrets(List<Secret> all) {
  /**
   * The minimum length of a secret. A shorter one could be brute-forced from a single captured
   * handshake.
   */
  static final int MIN_CHARS = 32;

  private static final String ALGORITHM = "HmacSHA256";

  /**
   * The values derived from one secret.
   *
   * @param id identifies the secret and the database without revealing the secret
   * @param key differs between databases that use the same file
   * @param password authenticates a member where a password is required
   * @param lineId identifies the secret independently of the database
   */
  record Secret(long id, byte[] key, String password, long lineId) {}

  /**
   * Parses one secret per line, ignoring empty lines and lines that start with #.
   *
   * @throws IllegalArgumentException if there is none, or one is too short
   */
  static MemberSecrets parse(String text, String database) {
    List<Secret> all = new ArrayList<>();
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      if (line.length() < MIN_CHARS) {
        throw new IllegalArgumentException(
            "a secret must have at least " + MIN_CHARS + " random characters");
      }
      byte[] key = mac(utf8(line), utf8("vedette control of " + database));
      String password = HexFormat.of().formatHex(mac(key, utf8("password")));
      long lineId = firstLong(mac(utf8(line), utf8("vedette secret")));
      all.add(new Secret(firstLong(mac(key, utf8("id"))), key, password, lineId));
    }
    if (all.isEmpty()) {
      throw new IllegalArgumentException("the file contains no secret");
    }
    return new MemberSecrets(List.copyOf(all));
  }

  /** Returns the secret that this process presents. */
  Secret first() {
    return all.getFirst();
  }

  /** Returns the HMAC-SHA256 of the concatenated parts. */
  static byte[] mac(byte[] key, byte[]... parts) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      for (byte[] part : parts) {
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + ALGORITHM, e);
    }
  }

  private static long firstLong(byte[] bytes) {
    long value = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      value = value << 8 | bytes[i] & 0xFF;
    }
    return value;
  }

  static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
