package io.vedette.node.process;

import io.vedette.node.engine.runtime.ShardInbox;
import java.io.IOException;

/**
 * A shard copy hosted by this node. If its shard leaves the topology, the copy stays idle, without
 * a port or data, until a shard of that name exists again.
 *
 * @param inbox sends messages to the copy
 */
record HostedCopy(ShardInbox inbox, Port port) {
  /** The copy's client port, together with its entries in the metrics and the memory budget. */
  interface Port {
    /** Waits until the port of a copy that has just been started listens. */
    void awaitOpen() throws IOException;

    /** Reopens the port. */
    void open() throws IOException;

    /** Stops listening; open connections stay open. */
    void close();
  }
}
