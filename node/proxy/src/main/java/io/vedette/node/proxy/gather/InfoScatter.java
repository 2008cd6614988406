package io.vedette.node.proxy.gather;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Sends INFO to the masters, and leaves out those that do not answer in time, so that one shard
 * cannot block monitoring or the clients that send INFO when they connect. There is one instance
 * per event loop.
 */
public final class InfoScatter {
  private static final long TIMEOUT_MS = 1_000;
  private static final byte[] NO_REPLY = {'-', '\r', '\n'};

  private final ProxyCore core;

  /** The shards with an overdue request. They get no further one, which would only queue up. */
  private final Set<ShardState> overdue = new HashSet<>();

  public InfoScatter(ProxyCore core) {
    this.core = core;
  }

  /**
   * Replies with the shards' sections and the proxy's own.
   *
   * @param own the proxy's sections, by title
   * @param needsAllShards whether to wait for every shard, and to fail if one fails
   */
  public void ask(
      ProxySession session,
      byte[] request,
      Map<String, Map<String, Object>> own,
      boolean needsAllShards) {
    int shards = core.routing().shards();
    Gather gather =
        new ShardsInfo(core, session.begin(Kind.READ, request.length), own, needsAllShards);
    for (int i = 0; i < shards; i++) {
      ShardState shard = core.shard(i);
      if (!needsAllShards && overdue.contains(shard)) {
        gather.onPart(i, NO_REPLY, 0, NO_REPLY.length);
        continue;
      }
      // The request can outlast the reply to INFO, so the client's next commands must not depend on
      // it.
      PendingCommand part =
          core.pool()
              .take(new InternalRequester(core, 2, new UnconfirmedWrites(), session), Kind.READ);
      part.replyTo(needsAllShards ? gather : new TimedPart(gather, shard, i), i);
      part.submit(shard.upstream(2), request, 0, request.length);
    }
  }

  /** Passes on a shard's reply or the timeout, whichever comes first. */
  private final class TimedPart implements ReplyCollector {
    private final Gather gather;
    private final ShardState shard;
    private final Runnable cancelTimer;
    private boolean hasTimedOut;

    TimedPart(Gather gather, ShardState shard, int index) {
      this.gather = gather;
      this.shard = shard;
      this.cancelTimer =
          core.after(
              TIMEOUT_MS,
              () -> {
                hasTimedOut = true;
                overdue.add(shard);
                gather.onPart(index, NO_REPLY, 0, NO_REPLY.length);
              });
    }

    @Override
    public void onPart(int index, byte[] bytes, int from, int to) {
      if (hasTimedOut) {
        overdue.remove(shard);
      } else {
        cancelTimer.run();
        gather.onPart(index, bytes, from, to);
      }
    }
  }
}
