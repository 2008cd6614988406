package io.vedette.node.proxy.replica;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamContext;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One event loop's replica connections. A shard has none until a client wants to use them. */
public final class ReplicaPool {
  /** The scheduling services of the event loop. */
  public interface Loop {
    /** Schedules a call of {@link ReplicaPool#flush} at the end of this loop iteration. */
    void scheduleFlush();

    /** Runs a task after a delay; returns an action that cancels it. */
    Runnable after(long delayMs, Runnable task);
  }

  private final UpstreamContext context;
  private final Loop loop;
  private final List<ReplicaUpstream> unflushed = new ArrayList<>();
  private Topology topology = Topology.none();

  /** The replica connections by shard index; null for a shard whose replicas are not in use. */
  private ReplicaSet[] sets = {};

  private String zone = "";
  private ReplicaReadStats stats = new ReplicaReadStats();

  public ReplicaPool(UpstreamContext context, Loop loop) {
    this.context = context;
    this.loop = loop;
  }

  /** Sets the proxy's availability zone (empty for none) and its process-wide counters. */
  public void configure(String proxyZone, ReplicaReadStats processStats) {
    zone = proxyZone;
    stats = processStats;
  }

  /**
   * Closes the connections of every shard that has changed. Call it before the masters' upstream
   * connections get the topology: they then reroute the reads that fall back here, if slots moved.
   */
  public void onTopology(Topology next) {
    List<Shard> shards = next.shards();
    for (int i = 0; i < sets.length; i++) {
      if (sets[i] != null && (i >= shards.size() || !sets[i].layout().equals(shards.get(i)))) {
        sets[i].close();
        sets[i] = null;
      }
    }
    sets = Arrays.copyOf(sets, shards.size());
    topology = next;
  }

  /** Sends the reads of this loop iteration, with one write per connection. */
  public void flush() {
    if (!unflushed.isEmpty()) {
      for (int i = 0; i < unflushed.size(); i++) {
        unflushed.get(i).flush();
      }
      unflushed.clear();
      context.scheduleTick();
    }
  }

  /** Applies the timeouts; returns whether it needs another tick. */
  public boolean tick() {
    boolean again = false;
    for (ReplicaSet set : sets) {
      again |= set != null && set.tick();
    }
    return again;
  }

  ReplicaSet setOf(ShardState shard) {
    int index = shard.index();
    if (sets[index] == null) {
      sets[index] = new ReplicaSet(this, shard, topology.shards().get(index));
    }
    return sets[index];
  }

  boolean isNear(CopyLocation copy) {
    return !zone.isEmpty() && zone.equals(copy.zone());
  }

  void flushLater(ReplicaUpstream connection) {
    unflushed.add(connection);
    loop.scheduleFlush();
  }

  void after(long delayMs, Runnable task) {
    loop.after(delayMs, task);
  }

  UpstreamContext context() {
    return context;
  }

  ReplicaReadStats stats() {
    return stats;
  }
}
