package io.vedette.node.subsystem.transaction.common;

import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Session;
import java.util.LinkedHashSet;
import java.util.Set;

/** Sends results to proxies as push frames. Results for the same connection share one flush. */
public final class ProxyResults {
  private final ReplyBuffer frame = new ReplyBuffer();
  private final Set<Session> unflushed = new LinkedHashSet<>();

  /** Sends the result for the proxy's wait with this ID. */
  public void send(Session connection, long id, byte[] result) {
    frame.pushFrame(3);
    frame.bulk(ProxyCommands.WAIT_PUSH);
    frame.integer(id);
    frame.raw(result);
    connection.socket().sendLater(frame.bytes(), 0, frame.size());
    frame.clear();
    unflushed.add(connection);
  }

  public void flush() {
    if (!unflushed.isEmpty()) {
      unflushed.forEach(connection -> connection.socket().flush());
      unflushed.clear();
    }
  }
}
