package io.vedette.backup.cut;

import io.vedette.protocol.slot.KeyPlacement;
import java.util.List;

/**
 * One instant of the whole database. No transaction is partly applied at these positions, and each
 * slot belongs to exactly one of the shards.
 *
 * @param timeMs the Unix time of the instant, by the clock of the process that took the cut
 */
public record Cut(long timeMs, List<ShardPosition> shards) {
  public Cut {
    shards = List.copyOf(shards);
  }

  /** Returns the placement, on which all shards of a cut agree. */
  public KeyPlacement placement() {
    return shards.getFirst().placement();
  }
}
