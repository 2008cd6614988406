package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.Arrays;

/**
 * Sends the script of an EVAL to all other shards, so that a later EVALSHA finds it regardless of
 * its keys. Each event loop skips the scripts that it has sent recently. It remembers them only
 * briefly, because shards can evict scripts.
 */
final class ScriptBroadcast {
  /**
   * The size of the cache of recent scripts; must be a power of two. An evicted entry only causes a
   * repeated broadcast.
   */
  private static final int REMEMBERED = 4096;

  static final long REMEMBERED_MS = 1000;

  private final ProxyCore core;
  private final long[] recentlyBroadcast = new long[REMEMBERED];
  private long broadcastSinceMs;

  ScriptBroadcast(ProxyCore core) {
    this.core = core;
  }

  /** Clears the cache of recently sent scripts. Called when the shards' scripts are flushed. */
  void forget() {
    Arrays.fill(recentlyBroadcast, 0);
    broadcastSinceMs = core.nowMs();
  }

  /**
   * Called when a script call is sent to a shard. Only calls that include the script's source are
   * broadcast.
   *
   * @param shard the shard that runs the call, and so caches the script itself; {@link
   *     SlotRouting#CROSS} if that is not known yet
   * @param session its upstream connections are used, so that its next commands find the script
   */
  void broadcastIfNeeded(
      CommandBatch batch, int command, CommandSpec spec, int shard, ProxySession session) {
    if (core.routing().shards() < 2 || !isEval(spec)) {
      return;
    }
    if (core.nowMs() - broadcastSinceMs >= REMEMBERED_MS) {
      forget();
    }
    int offset = batch.offset(command, 1);
    int length = batch.length(command, 1);
    int hash = HashedBytes.hash(batch.bytes(), offset, length);
    long known = (long) hash << 32 | length;
    if (recentlyBroadcast[hash & REMEMBERED - 1] == known) {
      return;
    }
    recentlyBroadcast[hash & REMEMBERED - 1] = known;
    ReplyBuffer request = core.request();
    request.array(3);
    request.bulk(ProxyCommands.VEDETTE);
    request.bulk(ProxyCommands.SCRIPT);
    request.bulk(batch.bytes(), offset, length);
    byte[] bytes = request.toByteArray();
    for (int i = 0; i < core.routing().shards(); i++) {
      if (i != shard) {
        session.sharedUpstream(core.shard(i)).addInternal(Kind.SCRIPT, bytes);
      }
    }
  }

  private static boolean isEval(CommandSpec spec) {
    return spec.name().equals("eval") || spec.name().equals("eval_ro");
  }
}
