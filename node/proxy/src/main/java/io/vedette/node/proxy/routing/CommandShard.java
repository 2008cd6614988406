package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;

/** Finds the shard that owns the keys of a command. */
final class CommandShard {
  private CommandShard() {}

  /** The shard of all keys of a command, or {@link SlotRouting#CROSS}. */
  static int of(SlotRouting routing, CommandBatch batch, int command, CommandSpec spec) {
    if (spec.has(CommandFlag.MOVABLEKEYS)) {
      return of(routing, batch, command, spec.keysIn(batch, command, 0));
    }
    byte[] bytes = batch.bytes();
    if (spec.isPlainPublish()) {
      return routing.shardOfChannel(bytes, batch.offset(command, 1), batch.length(command, 1));
    }
    int first = spec.firstKey();
    int last =
        Math.min(spec.lastKeyIn(batch.argumentCount(command)), batch.argumentCount(command) - 1);
    int shard = routing.shardOf(bytes, batch.offset(command, first), batch.length(command, first));
    for (int key = first + spec.keyStep(); key <= last; key += spec.keyStep()) {
      if (routing.shardOf(bytes, batch.offset(command, key), batch.length(command, key)) != shard) {
        return SlotRouting.CROSS;
      }
    }
    return shard;
  }

  /** A command without valid keys goes to an arbitrary shard, which returns Redis's error. */
  private static int of(SlotRouting routing, CommandBatch batch, int command, int[] keys) {
    int shard = routing.shardOf(batch.bytes(), 0, 0);
    for (int i = 0; i < keys.length; i++) {
      int offset = batch.offset(command, keys[i]);
      int of = routing.shardOf(batch.bytes(), offset, batch.length(command, keys[i]));
      if (i > 0 && of != shard) {
        return SlotRouting.CROSS;
      }
      shard = of;
    }
    return shard;
  }
}
