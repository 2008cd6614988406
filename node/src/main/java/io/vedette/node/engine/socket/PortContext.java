package io.vedette.node.engine.socket;

import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.transport.trunk.MuxPorts;

/** What the connections of one port share. Confined to the thread of their event loop. */
final class PortContext {
  private final RequestParser parser = new RequestParser();
  private final BatchPool batches = new BatchPool();
  private final PortSettings settings;

  private final MuxPorts doors;

  PortContext(PortSettings settings, MuxPorts doors) {
    this.settings = settings;
    this.doors = doors;
  }

  MuxPorts doors() {
    return doors;
  }

  RequestParser parser() {
    return parser;
  }

  BatchPool batches() {
    return batches;
  }

  PortSettings settings() {
    return settings;
  }
}
