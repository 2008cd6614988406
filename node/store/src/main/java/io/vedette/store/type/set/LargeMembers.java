package io.vedette.store.type.set;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;

/**
 * Computes the short table entry that represents a large set member. The member itself is the
 * entry's attachment.
 */
final class LargeMembers {
  /**
   * Chosen once per process and never revealed, so a client cannot send a short member that equals
   * the digest of a large one.
   */
  private static final byte[] SALT = new byte[16];

  static {
    new SecureRandom().nextBytes(SALT);
  }

  private LargeMembers() {}

  /** Returns the salted SHA-256 digest of a member. */
  static byte[] entry(byte[] member, int offset, int length) {
    try {
      MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
      sha256.update(SALT);
      sha256.update(member, offset, length);
      return sha256.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }
}
