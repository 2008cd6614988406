package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamContext;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.RedisVersion;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** One event loop's view of the shards, updated with each new topology. Does no I/O. */
public final class KnownShards {
  private final UpstreamContext host;
  private SlotRouting routing = new SlotRouting(Topology.none());
  private ShardState[] shards = {};

  /** The number of times that a shard has lost slots or was removed. */
  private int handovers;

  /** Removed shards that may still have commands in flight. */
  private final List<ShardState> former = new ArrayList<>();

  KnownShards(UpstreamContext host) {
    this.host = host;
  }

  SlotRouting routing() {
    return routing;
  }

  /** Returns a counter that changes whenever keys may have moved to another shard. */
  public int handovers() {
    return handovers;
  }

  int size() {
    return shards.length;
  }

  ShardState get(int index) {
    return shards[index];
  }

  Stream<ShardState> all() {
    return Stream.of(shards);
  }

  public Optional<ShardState> named(String name) {
    return all().filter(shard -> shard.name().equals(name)).findFirst();
  }

  /** Redirects upstream connections and blocked commands to the new masters and slot owners. */
  void applyTopology(Topology topology, Iterable<ProxySession> sessions) {
    SlotRouting current = new SlotRouting(topology);
    BitSet[] successorShards = routing.successorShards(current);
    routing = current;
    ShardState[] before = shards;
    Map<String, ShardState> old = new HashMap<>();
    for (ShardState shard : shards) {
      old.put(shard.name(), shard);
    }
    shards = new ShardState[topology.shards().size()];
    for (int i = 0; i < shards.length; i++) {
      Shard shard = topology.shards().get(i);
      ShardState known = old.remove(shard.name());
      shards[i] = known != null ? known : new ShardState(host, shard.name(), i);
    }
    for (BitSet ofShard : successorShards) {
      if (!ofShard.isEmpty()) {
        handovers++;
      }
    }
    // Count removals too, so that commands for all shards restart instead of failing.
    handovers += old.size();
    for (int i = 0; i < shards.length; i++) {
      shards[i].target(targetOf(topology.shards().get(i)));
    }
    for (int i = 0; i < successorShards.length; i++) {
      if (!successorShards[i].isEmpty()) {
        inheritUnconfirmedWrites(before[i], successorShards[i], sessions);
      }
    }
    for (int i = 0; i < successorShards.length; i++) {
      if (!successorShards[i].isEmpty()) {
        before[i].onSlotsLeft();
      }
    }
    for (ShardState gone : old.values()) {
      gone.retire();
      former.add(gone);
    }
  }

  /** Makes WAIT also cover the shards that received slots from one that a client wrote to. */
  private void inheritUnconfirmedWrites(
      ShardState sourceShard, BitSet successorShards, Iterable<ProxySession> sessions) {
    for (ProxySession session : sessions) {
      UnconfirmedWrites written = session.written();
      if (written.wroteTo(sourceShard)) {
        successorShards.stream()
            .mapToObj(this::get)
            .forEach(heir ->
                written.inherit(heir, written.hasLost(sourceShard) || written.hasLost(heir)));
      }
    }
  }

  private static ShardTarget targetOf(Shard shard) {
    return new ShardTarget(
        shard.name(), shard.masterCopy().endpoint(), shard.epoch(), shard.masterIncarnation());
  }

  /** Returns a shard whose commands are waiting for a master; null if there is none. */
  ShardState awaited() {
    for (ShardState shard : shards) {
      if (shard.awaitsMaster()) {
        return shard;
      }
    }
    return null;
  }

  void flushSubscriptions() {
    for (ShardState shard : shards) {
      shard.subscriptions().flush();
    }
  }

  /** Connects to all masters ahead of the first command; returns whether all connections are up. */
  public boolean connect() {
    boolean all = shards.length > 0;
    for (ShardState shard : shards) {
      all &= shard.connect();
    }
    return all;
  }

  /** Sends heartbeats on idle upstream connections; returns the delay until the next call. */
  public long probe() {
    long pauseMs = Long.MAX_VALUE;
    for (ShardState shard : shards) {
      pauseMs = Math.min(pauseMs, shard.probe());
    }
    return pauseMs;
  }

  /** Returns the names of the shards whose masters do not answer. */
  public List<String> unreachable() {
    List<String> names = new ArrayList<>();
    for (ShardState shard : shards) {
      if (shard.isMasterUnreachable()) {
        names.add(shard.name());
      }
    }
    return names;
  }

  /** Does periodic work; returns whether it needs another tick. */
  boolean tick() {
    boolean again = false;
    for (ShardState shard : shards) {
      again |= shard.tick();
    }
    former.removeIf(shard -> !shard.tick());
    return again || !former.isEmpty();
  }

  void cancelClientWaits(ProxySession gone) {
    for (ShardState shard : shards) {
      shard.cancelClientWaits(gone);
    }
  }

  /**
   * Returns the Redis version of the first master that has reported one. Until then it is the
   * oldest, which is safe for every client.
   */
  public RedisVersion redisVersion() {
    return all()
        .map(ShardState::redisVersion)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(RedisVersion.LEGACY);
  }
}
