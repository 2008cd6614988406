package io.vedette.node.proxy.blocking;

import io.vedette.node.proxy.blocking.MultiShardPop.End;
import io.vedette.node.proxy.blocking.MultiShardPop.Look;
import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.WaitLocation;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientUnblocker;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Sends the shard requests and the client's reply for one {@link MultiShardPop}. */
final class PopRequester extends VirtualClient implements MultiShardPop.World {
  private static final byte[] MULTI = CommandText.of("MULTI");
  private static final byte[] EXEC = CommandText.of("EXEC");

  /** The number of replies that precede the reply to EXEC. */
  private static final int QUEUED_REPLIES = 2;

  private final PopCommand command;

  /**
   * The shards that have missed a reply timeout, shared by the whole event loop; see {@link
   * #isSilent}.
   */
  private final Set<ShardState> silent;

  private final MultiShardPop pop;

  /** The unanswered searches, by wait ID. */
  private final Map<Long, Look> asked = new HashMap<>();

  /**
   * @param place the command's entry in the client's reply order
   */
  PopRequester(
      ProxyCore core,
      ProxySession session,
      PendingCommand place,
      PopCommand command,
      Set<ShardState> silent) {
    super(core, session, place);
    this.command = command;
    this.silent = silent;
    this.pop = new MultiShardPop(this, command.keys());
  }

  void begin() {
    session.mayWaitAt(this);
    pop.begin(command.timeoutMs());
  }

  // ---- to the shards

  @Override
  public int shardOf(int key) {
    return shardOf(command.key(key));
  }

  @Override
  public Runnable look(int shard, int[] keys, Look look) {
    UpstreamConnection upstream = upstream(shard);
    long id = core.nextWaitId();
    asked.put(id, look);
    PendingCommand part = part(Kind.WAIT);
    part.setWaitId(id);
    part.replyTo((_, bytes, from, to) -> onProbeReply(id, upstream.shard(), bytes, from, to));
    ReplyBuffer request = core.request();
    command.writeProbe(request, id, keys);
    part.submit(upstream, null, request.bytes(), 0, request.size());
    return () ->
        upstream.addInternal(
            Kind.UNBLOCK,
            CommandText.of(
                ProxyCommands.VEDETTE,
                ProxyCommands.UNBLOCK,
                Long.toString(id),
                ClientUnblocker.TIMEOUT));
  }

  @Override
  public void take(int shard, int[] keys, Runnable endOffer) {
    PendingCommand part = part(Kind.WRITE);
    if (command.moves()) {
      part.replyTo((_, bytes, from, to) -> {
        endOffer.run();
        onMove(bytes, from, to);
      });
      core.across().run(session, part, new CrossShardCommands(command.whole(), true));
      return;
    }
    part.request().setLeadingReplies(QUEUED_REPLIES);
    part.replyTo((_, bytes, from, to) -> onTake(bytes, from, to));
    ReplyBuffer request = core.request();
    request.raw(MULTI);
    command.write(request, keys);
    request.raw(EXEC);
    part.submit(upstream(shard), session.preface(), request.bytes(), 0, request.size());
    endOffer.run();
  }

  @Override
  public boolean isSilent(int shard) {
    return silent.contains(core.shard(shard));
  }

  @Override
  public boolean hasMaster(int shard) {
    return shard < core.routing().shards() && !upstream(shard).isWaitingForMaster();
  }

  @Override
  public void markSilent(int shard) {
    // The shard may have been removed since the request was sent.
    if (shard < core.routing().shards()) {
      silent.add(core.shard(shard));
    }
  }

  // ---- from the shards

  private void onProbeReply(long id, ShardState shard, byte[] bytes, int from, int to) {
    Look look = asked.remove(id);
    if (bytes[from] == ':' && ReplyBytes.numberOf(bytes, from) > 0) {
      silent.remove(shard);
      look.onOffer((int) ReplyBytes.numberOf(bytes, from) - 1);
    } else if (bytes[from] != '-' || ShardError.of(bytes, from, to).isRetryable(false)) {
      look.onLost();
    } else if (!look.isFinished()) {
      answer(bytes, from, to);
    }
  }

  private void onTake(byte[] bytes, int from, int to) {
    int reply = from;
    if (bytes[from] == '*') {
      reply = ReplyBytes.afterLine(bytes, from);
      if (ReplyBytes.isNullArray(bytes, reply)) {
        pop.onEmptyPop();
        return;
      }
    } else if (ShardError.of(bytes, from, to).isRetryable(true)) {
      pop.onPopFailed();
      return;
    }
    answer(bytes, reply, to);
  }

  /** Handles the reply to a move, which ran atomically and without blocking. */
  private void onMove(byte[] bytes, int from, int to) {
    if (ReplyBytes.isNullArray(bytes, from) || bytes[from] == '$' && bytes[from + 1] == '-') {
      pop.onEmptyPop();
    } else if (ShardError.of(bytes, from, to).isRetryable(true)) {
      pop.onPopFailed();
    } else {
      answer(bytes, from, to);
    }
  }

  @Override
  public void onBlocked(PendingCommand wait, WaitLocation at) {
    silent.remove(((UpstreamConnection) at).shard());
    asked.get(wait.waitId()).onWaiting();
  }

  // ---- to the client

  /** Sends an element or an error to the client. */
  private void answer(byte[] bytes, int from, int to) {
    try {
      pop.onAnswered();
    } finally {
      place.answer(bytes, from, to);
    }
  }

  @Override
  public void end(End how) {
    markUnblocked();
    switch (how) {
      case TIMEOUT -> place.answer(ReplyBytes.nullArray(session.protocol()));
      case UNBLOCKED -> place.fail(ClientUnblocker.UNBLOCKED);
      case CLIENT_GONE -> place.answer(UpstreamWaits.NONE);
      case ANSWERED -> {}
    }
  }

  @Override
  public void interruptWait(long id, boolean byError) {
    pop.end(byError ? End.UNBLOCKED : End.TIMEOUT);
  }

  @Override
  public void onClientDisconnected() {
    pop.end(End.CLIENT_GONE);
  }
}
