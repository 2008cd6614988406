package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.CommandQueue;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.node.proxy.upstream.queue.WaitLocation;
import io.vedette.offheap.PagedBytes;

/**
 * The {@link Requester} for a request that changes the state of one upstream connection. If that
 * connection is retired, the request fails instead of moving to another. It needs a reply
 * collector.
 */
record PinnedRequester(UpstreamConnection upstream, UnconfirmedWrites written, CommandQueue queue)
    implements Requester {
  PinnedRequester(ProxyCore core, UpstreamConnection upstream) {
    this(upstream, new UnconfirmedWrites(), new CommandQueue(core));
  }

  @Override
  public boolean hasAbandoned(PendingCommand pending) {
    return upstream.isRetired();
  }

  @Override
  public int protocol() {
    return upstream.protocol();
  }

  @Override
  public byte[] preface() {
    return null;
  }

  @Override
  public void mayWaitAt(WaitLocation place) {
    throw unexpected();
  }

  @Override
  public void onReply(PendingCommand pending, byte[] bytes, int from, int to) {
    throw unexpected();
  }

  @Override
  public void onReply(PendingCommand pending, PagedBytes reply) {
    throw unexpected();
  }

  @Override
  public void onBlocked(PendingCommand wait, WaitLocation at) {
    throw unexpected();
  }

  @Override
  public void onUnblocked(PendingCommand wait) {
    throw unexpected();
  }

  private static IllegalStateException unexpected() {
    return new IllegalStateException("a pinned request has a reply collector and does not block");
  }
}
