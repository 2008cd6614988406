package io.vedette.node.proxy.upstream.queue;

import io.vedette.offheap.PagedBytes;

/**
 * The {@link Requester} for requests that the proxy itself generates. Each request must have a
 * reply collector.
 *
 * @param protocol the RESP version of the replies
 * @param written records the writes for WAIT
 * @param client the client whose reply depends on the requests, or null
 */
public record InternalRequester(
    int protocol, UnconfirmedWrites written, CommandQueue queue, Requester client)
    implements Requester {
  public InternalRequester(QueueContext loop, int protocol, UnconfirmedWrites written) {
    this(loop, protocol, written, null);
  }

  public InternalRequester(
      QueueContext loop, int protocol, UnconfirmedWrites written, Requester client) {
    this(protocol, written, new CommandQueue(loop), client);
  }

  @Override
  public boolean tryAbort(Throwable cause) {
    return client != null && client.tryAbort(cause);
  }

  @Override
  public byte[] preface() {
    return null;
  }

  @Override
  public void mayWaitAt(WaitLocation place) {
    throw new IllegalStateException("internal requests do not block on keys");
  }

  @Override
  public void onReply(PendingCommand pending, byte[] bytes, int from, int to) {
    throw new IllegalStateException("every internal request must have a reply collector");
  }

  @Override
  public void onReply(PendingCommand pending, PagedBytes reply) {
    throw new IllegalStateException("every internal request must have a reply collector");
  }

  @Override
  public void onBlocked(PendingCommand wait, WaitLocation at) {
    // Nothing to do: the request's reply collector receives the result.
  }

  @Override
  public void onUnblocked(PendingCommand wait) {
    // Nothing to do: the request's reply collector receives the result.
  }
}
