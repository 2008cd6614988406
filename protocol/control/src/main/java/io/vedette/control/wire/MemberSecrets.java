package io.vedette.control.wire;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The shared secrets with which the processes of one database authenticate each other. A process
 * presents the first secret and accepts any of them, which allows secret rotation without downtime.
 */
record MemberSecrets(List<Secret> all) {
  /** A shorter secret could be brute-forced from a single captured handshake. */
  static final int MIN_CHARS = 32;

  private static final String ALGORITHM = "HmacSHA256";

  /**
   * One of them.
   *
   * @param id tells which it is, and nothing about it
   * @param key of this database alone, so that others with the same file are strangers
   * @param password that who knows the secret can show where passwords are asked for
   * @param lineId tells which line of a file it is, whatever the database
   */
  record Secret(long id, byte[] key, String password, long lineId) {}

  /**
   * Reads a file's text: a secret a line; empty lines and those that begin with # say nothing.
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

  /** The one to prove. */
  Secret first() {
    return all.getFirst();
  }

  Optional<Secret> find(long id) {
    return all.stream().filter(secret -> secret.id == id).findFirst();
  }

  /** HMAC-SHA256 of the parts, one behind the other. */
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
