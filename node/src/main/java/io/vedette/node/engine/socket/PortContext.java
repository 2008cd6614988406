package io.vedette.node.engine.socket;

import io.vedette.protocol.resp.RequestParser;
import io.vedette.transport.SocketNames;

/**
 * The parser, batch pool and settings shared by the connections of one port. Confined to their
 * event loop. The simulation overrides the clock, the IDs and the pool.
 */
class PortContext {
  /** The ports of an event loop share a pool, so that its size does not grow with the copies. */
  private static final ThreadLocal<BatchPool> POOLS = ThreadLocal.withInitial(BatchPool::new);

  private final RequestParser parser = new RequestParser();
  private BatchPool batches;
  private final PortSettings settings;

  PortContext(PortSettings settings) {
    this.settings = settings;
  }

  long wallMs() {
    return System.currentTimeMillis();
  }

  long newConnectionId() {
    return SocketNames.newId();
  }

  RequestParser parser() {
    return parser;
  }

  BatchPool batches() {
    if (batches == null) {
      batches = POOLS.get();
    }
    return batches;
  }

  PortSettings settings() {
    return settings;
  }
}
