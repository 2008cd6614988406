package io.vedette.node.proxy.lane;

import io.vedette.protocol.pages.PagedBytes;
import java.util.List;

/**
 * Sends requests of the proxy's own, each of which has a collector for its reply.
 *
 * @param protocol the RESP version of the replies
 * @param written where its writes are noted for WAIT
 */
public record InternalAsker(int protocol, UnconfirmedWrites written) implements Asker {
  @Override
  public byte[] preface() {
    return null;
  }

  @Override
  public void lacks(List<byte[]> keys) {
    throw new IllegalStateException("internal requests do not call scripts");
  }

  @Override
  public void waitForAnswers() {
    // The client on whose behalf it asks is already waiting.
  }

  @Override
  public void mayWaitAt(WaitPlace place) {
    throw new IllegalStateException("internal requests do not block on keys");
  }

  @Override
  public void onReply(Pending pending, byte[] bytes, int from, int to) {
    throw new IllegalStateException("every internal request must have a reply collector");
  }

  @Override
  public void onReply(Pending pending, PagedBytes reply) {
    throw new IllegalStateException("every internal request must have a reply collector");
  }

  @Override
  public void beginsToWait(Pending wait, WaitPlace at) {
    // The collector gets the result.
  }

  @Override
  public void waitEnded(Pending wait) {
    // The collector gets the result.
  }
}
