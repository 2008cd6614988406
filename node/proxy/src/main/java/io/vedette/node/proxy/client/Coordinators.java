package io.vedette.node.proxy.client;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives concurrent writes on the same set of shards the same coordinator, because only there can
 * they share a commit. The first write of a set chooses it, so the sets and the proxies spread over
 * the masters as their keys do. There is one instance per event loop.
 */
public final class Coordinators {
  private static final class Choice {
    private final int shard;
    private int writeCount;

    Choice(int shard) {
      this.shard = shard;
    }
  }

  private final Map<BitSet, Choice> choices = new HashMap<>();

  Coordinators() {}

  /**
   * Returns the coordinator of a write, which must call {@link #release} when it has its reply.
   *
   * @param preferred one of the shards
   */
  public int acquire(BitSet shards, int preferred) {
    Choice choice = choices.computeIfAbsent(shards, _ -> new Choice(preferred));
    choice.writeCount++;
    return choice.shard;
  }

  public void release(BitSet shards) {
    if (--choices.get(shards).writeCount == 0) {
      choices.remove(shards);
    }
  }
}
