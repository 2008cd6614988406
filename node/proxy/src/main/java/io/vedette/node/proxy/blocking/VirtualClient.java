package io.vedette.node.proxy.blocking;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.CommandQueue;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.node.proxy.upstream.queue.WaitLocation;
import io.vedette.offheap.PagedBytes;

/**
 * Represents a client to the upstream connections while one of its commands blocks on several
 * shards. The real session cannot do this, because the end of a wait on one shard does not complete
 * the command. Every request of a virtual client has a reply collector.
 */
abstract class VirtualClient implements Requester, WaitLocation {
  final ProxyCore core;
  final ProxySession session;

  /** The command's entry in the client's reply order. */
  final PendingCommand place;

  private final CommandQueue queue;
  private boolean isMarkedBlocked;

  VirtualClient(ProxyCore core, ProxySession session, PendingCommand place) {
    this.core = core;
    this.session = session;
    this.place = place;
    this.queue = new CommandQueue(core);
  }

  final int shardOf(byte[] key) {
    return core.routing().shardOf(key, 0, key.length);
  }

  final UpstreamConnection upstream(int shard) {
    return session.sharedUpstream(core.shard(shard));
  }

  final PendingCommand part(Kind kind) {
    PendingCommand part = core.pool().take(this, kind);
    part.request().setDb(place.request().db());
    return part;
  }

  /** Marks the client as blocked. The session closes if the client's input has ended. */
  public final void markBlocked() {
    isMarkedBlocked = true;
    place.onBlocked();
    session.onBlocked(place, this);
  }

  final void markUnblocked() {
    if (isMarkedBlocked) {
      session.onUnblocked(place);
    }
  }

  /** Whether the client's connection is closed. */
  public final boolean isClientGone() {
    return session.info().isGone() || isMarkedBlocked && session.socket.hasClientClosed();
  }

  @Override
  public final boolean hasAbandoned(PendingCommand pending) {
    return session.hasLeft() && pending.isWrite();
  }

  /** Runs a task after a delay; returns an action that cancels it. */
  public final Runnable after(long delayMs, Runnable task) {
    return core.after(
        delayMs,
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error e) {
            session.tryAbort(e);
          }
        });
  }

  @Override
  public final boolean tryAbort(Throwable cause) {
    return session.tryAbort(cause);
  }

  @Override
  public final void endWait(long id) {
    // Data that is available at once is still served; the session closes if this blocks.
  }

  @Override
  public final void onUnblocked(PendingCommand wait) {
    // Nothing to do: the request's reply collector receives the result.
  }

  @Override
  public final int protocol() {
    return session.protocol();
  }

  @Override
  public final UnconfirmedWrites written() {
    return session.written();
  }

  @Override
  public final byte[] preface() {
    return null;
  }

  @Override
  public final CommandQueue queue() {
    return queue;
  }

  @Override
  public final void mayWaitAt(WaitLocation at) {
    // A subrequest was rerouted after a slot migration. It reports its new location once it blocks
    // there.
  }

  @Override
  public final void onReply(PendingCommand pending, byte[] bytes, int from, int to) {
    throw new IllegalStateException("every internal request must have a reply collector");
  }

  @Override
  public final void onReply(PendingCommand pending, PagedBytes reply) {
    throw new IllegalStateException("every internal request must have a reply collector");
  }
}
