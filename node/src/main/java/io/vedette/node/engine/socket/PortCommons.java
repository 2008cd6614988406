package io.vedette.node.engine.socket;

import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.transport.trunk.Doors;

/** What the connections of one port share. Confined to the thread of their event loop. */
final class PortCommons {
  private final RequestParser parser = new RequestParser();
  private final BatchPool batches = new BatchPool();
  private final PortSettings settings;

  private final Doors doors;

  PortCommons(PortSettings settings, Doors doors) {
    this.settings = settings;
    this.doors = doors;
  }

  Doors doors() {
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
