package io.vedette.node.proxy.socket;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;

/**
 * Attributes a client's input to the shard of its last large command, so that the writers of one
 * busy shard cannot take the whole budget. The key precedes the value, so it is known early.
 */
final class InputGroup {

  /** The group of small commands, which can go to all shards. */
  private static final Object NO_SHARD = new Object();

  private static final int FIRST_SCRIPT_KEY = 3;

  private Object group = NO_SHARD;

  /** Returns equal objects on all event loops; null if there is only one shard. */
  Object current(ProxyCore core) {
    return core.routing().shards() > 1 ? group : null;
  }

  void onParsed(ProxyCore core, CommandBatch input) {
    if (input.incomplete() == null || input.partialLength(0) < 0 || core.routing().shards() < 2) {
      return;
    }
    CommandSpec spec =
        CommandTable.standard().find(input.bytes(), input.partialOffset(0), input.partialLength(0));
    int key = spec != null && spec.runsScript() ? FIRST_SCRIPT_KEY : 1;
    if (input.partialLength(key) >= 0) {
      int shard =
          core.routing().shardOf(input.bytes(), input.partialOffset(key), input.partialLength(key));
      group = core.shard(shard).name();
    }
  }
}
