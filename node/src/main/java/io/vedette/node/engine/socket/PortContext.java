package io.vedette.node.engine.socket;

import io.vedette.protocol.resp.RequestParser;
import io.vedette.transport.mux.MuxPorts;

/**
 * The parser, batch pool and settings shared by the connections of one port. Confined to their
 * event loop.
 */
final class PortContext {
  private final RequestParser parser = new RequestParser();
  private final BatchPool batches = new BatchPool();
  private final PortSettings settings;

  private final MuxPorts muxPorts;

  PortContext(PortSettings settings, MuxPorts muxPorts) {
    this.settings = settings;
    this.muxPorts = muxPorts;
  }

  MuxPorts muxPorts() {
    return muxPorts;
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
