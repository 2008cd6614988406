package io.vedette.store.command;

import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** Helps commands that return random members to draw distinct ones from a large collection. */
public final class RandomSample {
  /**
   * A sample of at least 1/3 of all members is taken by iterating over them, which is then cheaper
   * than redrawing duplicates.
   */
  private static final int SPARSE_FACTOR = 3;

  private final Set<HashedBytes> seen = new HashSet<>();

  /** The count argument; negative if members may repeat. */
  public static long count(Execution x, int argument) {
    long count = x.integer(argument);
    if (count == Long.MIN_VALUE) {
      throw new CommandError(
          "ERR value is out of range, value must between "
              + -Long.MAX_VALUE
              + " and "
              + Long.MAX_VALUE);
    }
    return count;
  }

  /** Whether the sample is small enough that redrawing duplicates is the faster method. */
  public static boolean isSparse(long wanted, long all) {
    return wanted * SPARSE_FACTOR < all;
  }

  /** Notes a member; returns whether it is new. */
  public boolean add(byte[] bytes, int offset, int length) {
    return seen.add(new HashedBytes(Arrays.copyOfRange(bytes, offset, offset + length)));
  }

  /** Returns the number of distinct members added. */
  public int size() {
    return seen.size();
  }
}
