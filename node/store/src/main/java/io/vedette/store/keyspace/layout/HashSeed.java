package io.vedette.store.keyspace.layout;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;

/**
 * The seed of the hash tables that this process creates. It determines the order of SCAN and its
 * variants, so a cursor is valid in every process with the same seed. Clients must not learn it, or
 * they could construct colliding keys. Thread-safe.
 */
public final class HashSeed {
  private static volatile long seed = new SecureRandom().nextLong();

  private HashSeed() {}

  /** Returns the seed for a new table, which keeps it. */
  public static long current() {
    return seed;
  }

  /** Replaces the random seed with one that every process derives from the same secret. */
  public static void deriveFrom(String secret) {
    try {
      byte[] text = ("hash-seed " + secret).getBytes(StandardCharsets.UTF_8);
      seed = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text)).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
