package io.vedette.store.type.stream.entry;

/**
 * Computes the number of nodes that Redis's radix tree would have for the IDs of a stream's nodes.
 * XINFO reports it because programs compare it; it does not reflect Vedette's memory usage.
 *
 * <p>Each 16-byte ID ends in its own node. Each branching point is a node, and so is each run of
 * bytes between branching points.
 */
final class RadixTreeSize {
  private static final int KEY_BYTES = 16;

  private RadixTreeSize() {}

  static long nodes(StreamNodes ids) {
    int keys = ids.size();
    if (keys == 0) {
      return 1;
    }
    // The depths at which IDs diverge on the path to the current ID.
    int[] open = new int[KEY_BYTES + 1];
    int depth = 0;
    open[0] = -1;
    long nodes = 0;
    for (int i = 0; i < keys; i++) {
      // The depth at which this ID diverges from the next; deeper nodes are complete.
      int shared = i + 1 < keys ? shared(ids.get(i), ids.get(i + 1)) : -1;
      int below = KEY_BYTES;
      while (open[depth] > shared) {
        nodes += 1 + run(open[depth], below);
        below = open[depth--];
      }
      if (open[depth] < shared) {
        nodes += 1 + run(shared, below);
        open[++depth] = shared;
      } else {
        nodes += 1 + run(shared, below);
      }
    }
    return nodes;
  }

  /**
   * Counts the node, if any, for the bytes between a point where IDs diverge and the node below it.
   */
  private static int run(int branchDepth, int below) {
    return below - branchDepth - 1 > 0 ? 1 : 0;
  }

  /** Returns the length of the common prefix of two IDs, in bytes. */
  private static int shared(StreamNode one, StreamNode other) {
    long difference = one.ms ^ other.ms;
    return difference != 0
        ? Long.numberOfLeadingZeros(difference) / Byte.SIZE
        : Long.BYTES + Long.numberOfLeadingZeros(one.seq ^ other.seq) / Byte.SIZE;
  }
}
