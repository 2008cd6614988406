package io.vedette.protocol.reads;

import io.vedette.protocol.resp.ProxyCommands;

/**
 * Hashes keys into a fixed number of buckets, by which a master tracks recent changes. The function
 * is part of the protocol, because {@link ProxyCommands#AGE} names buckets.
 */
public final class KeyBuckets {
  public static final int BITS = Character.SIZE;

  private static final int SPREAD = 0x9E3779B9;

  private KeyBuckets() {}

  public static char of(byte[] key, int offset, int length) {
    int hash = 0;
    for (int i = offset; i < offset + length; i++) {
      hash = 31 * hash + key[i];
    }
    return (char) (hash * SPREAD >>> Integer.SIZE - BITS);
  }
}
