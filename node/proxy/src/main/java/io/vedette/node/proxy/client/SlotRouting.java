package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.CommandRouting;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.ChannelKeys;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.Arrays;
import java.util.BitSet;

/** Maps a key to its shard, given as an index into the topology's shards. Immutable. */
public final class SlotRouting {
  /** The result for keys on several shards. */
  public static final int CROSS = CommandRouting.SEVERAL_SHARDS;

  /** The result for a command without keys. */
  public static final int ANY_SHARD = CommandRouting.NO_KEYS;

  private final Topology topology;
  private final short[] shardOfSlot;
  private final boolean hasOneShard;
  private final KeyPlacement placement;

  SlotRouting(Topology topology) {
    this.topology = topology;
    this.placement = topology.placement();
    this.hasOneShard = topology.shards().size() == 1;
    this.shardOfSlot = new short[Slots.COUNT];
    for (int i = 0; i < topology.shards().size(); i++) {
      Shard shard = topology.shards().get(i);
      short index = (short) i;
      shard.slots().forEach(slot -> shardOfSlot[slot] = index);
    }
  }

  public Topology topology() {
    return topology;
  }

  /** Number of shards; 0 before the first topology. */
  public int shards() {
    return topology.shards().size();
  }

  /** Returns, for each shard, the other shards that may own some of its keys in {@code later}. */
  BitSet[] successorShards(SlotRouting later) {
    BitSet[] successorShards = new BitSet[shards()];
    Arrays.setAll(successorShards, shard -> new BitSet());
    if (!placement.equals(later.placement)) {
      // A proxy that has missed topologies can find any key on any other shard.
      for (int shard = 0; shard < successorShards.length; shard++) {
        for (short owner : later.shardOfSlot) {
          successorShards[shard].set(owner, owner != shard);
        }
      }
      return successorShards;
    }
    for (int slot = 0; slot < Slots.COUNT && successorShards.length > 0; slot++) {
      if (shardOfSlot[slot] != later.shardOfSlot[slot]) {
        successorShards[shardOfSlot[slot]].set(later.shardOfSlot[slot]);
      }
    }
    return successorShards;
  }

  /** Whether any shard can take this command of a transaction, and forward its message. */
  public boolean mayForward(CommandSpec spec, CommandBatch batch, int command) {
    return ChannelKeys.usesSharedSlot(spec, batch, command);
  }

  /** Returns the shard to which messages are forwarded. */
  public int sharedChannelShard() {
    return shardOfSlot[ChannelKeys.SHARED_SLOT];
  }

  /** Returns the shard that carries a channel of PUBLISH. */
  public int shardOfChannel(byte[] bytes, int offset, int length) {
    return hasOneShard ? 0 : shardOfSlot[ChannelKeys.slotOf(placement, bytes, offset, length)];
  }

  public int shardOf(byte[] bytes, int offset, int length) {
    return hasOneShard ? 0 : shardOfSlot[placement.slotOf(bytes, offset, length)];
  }

  /** Returns the shard of all keys that start with these bytes, or {@link #CROSS}. */
  public int shardOfPrefix(byte[] bytes, int offset, int length) {
    int slot = placement.slotOfPrefix(bytes, offset, length);
    return slot == KeyPlacement.ANY_SLOT ? CROSS : shardOfSlot[slot];
  }
}
