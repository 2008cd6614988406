package io.vedette.node.proxy.upstream.link;

import io.vedette.node.proxy.service.TrafficCounter;

/** What an event loop knows about the master of one shard, and about its predecessors. */
public class KnownMaster {
  private final String name;
  private final int index;

  protected ShardTarget target;

  /**
   * Incremented when the master changes or a connection is lost. WAIT cannot confirm writes of an
   * earlier generation, unless {@link HandoverCheck} covers them.
   */
  private long generation = 1;

  public final HandoverCheck handovers = new HandoverCheck();

  public final TrafficCounter traffic = new TrafficCounter();

  protected KnownMaster(String name, int index) {
    this.name = name;
    this.index = index;
  }

  public final long generation() {
    return generation;
  }

  public final void startGeneration() {
    generation++;
  }

  public final String name() {
    return name;
  }

  /** Returns the shard's index in the topology. */
  public final int index() {
    return index;
  }

  /** Returns the current master; null while it is unknown. */
  public final ShardTarget target() {
    return target;
  }

  /** Whether a planned change of master has begun and the next master is not connected yet. */
  public final boolean isHandingOver() {
    return target != null && handovers.isInProgress(target.epoch());
  }
}
