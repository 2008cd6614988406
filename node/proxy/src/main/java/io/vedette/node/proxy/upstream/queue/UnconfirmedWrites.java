package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.link.KnownMaster;
import java.util.Arrays;

/** Which shards one client wrote to, and which of these writes no WAIT has confirmed. */
public final class UnconfirmedWrites {
  private static final long NEVER_WROTE = -1;
  private static final long CONFIRMED = 0;

  /** A generation older than that of any shard with a master; marks writes as lost. */
  private static final long FORMER = 1;

  /**
   * By shard: the generation of the oldest unconfirmed write, or NEVER_WROTE, CONFIRMED or FORMER.
   */
  private long[] oldest = {};

  private long count;

  /** Records a write that is queued for the shard. */
  public void add(KnownMaster shard) {
    count++;
    int index = shard.index();
    if (oldest.length <= index) {
      int old = oldest.length;
      oldest = Arrays.copyOf(oldest, index + 1);
      Arrays.fill(oldest, old, index + 1, NEVER_WROTE);
    }
    if (oldest[index] == NEVER_WROTE) {
      oldest[index] = CONFIRMED;
    }
  }

  /** Records that a write has been sent to the shard. */
  public void sent(KnownMaster shard) {
    if (oldest[shard.index()] == CONFIRMED) {
      oldest[shard.index()] = shard.generation();
    }
  }

  /** Records that a cross-shard transaction of the client has written to the shard. */
  public void addSent(KnownMaster shard) {
    add(shard);
    sent(shard);
  }

  /**
   * Records unconfirmed writes that the client made through another process.
   *
   * @param lost whether they can no longer be confirmed
   */
  public void inherit(KnownMaster shard, boolean lost) {
    add(shard);
    oldest[shard.index()] = lost ? FORMER : shard.generation();
  }

  /** Number of writes so far. */
  public long count() {
    return count;
  }

  /** Whether anything was written to the shard that no WAIT has confirmed. */
  public boolean hasUnconfirmed(KnownMaster shard) {
    return shard.index() < oldest.length && oldest[shard.index()] > CONFIRMED;
  }

  /**
   * Whether an unconfirmed write was sent on a connection that has since been lost. A complete
   * handover does not count as a loss.
   */
  public boolean hasLost(KnownMaster shard) {
    return hasUnconfirmed(shard)
        && oldest[shard.index()] != shard.generation()
        && !shard.handovers.covers(oldest[shard.index()], shard.generation());
  }

  /**
   * Whether a WAIT that has lost its connection may continue on the next master. Its reply counts
   * only if {@link #hasLost} is false by then.
   */
  boolean followsHandover(KnownMaster shard) {
    return shard.isHandingOver()
        || hasUnconfirmed(shard) && oldest[shard.index()] != shard.generation() && !hasLost(shard);
  }

  /** Whether anything was ever written to the shard. */
  public boolean wroteTo(KnownMaster shard) {
    return shard.index() < oldest.length && oldest[shard.index()] != NEVER_WROTE;
  }

  public void confirmed(KnownMaster shard) {
    if (hasUnconfirmed(shard)) {
      oldest[shard.index()] = CONFIRMED;
    }
  }
}
