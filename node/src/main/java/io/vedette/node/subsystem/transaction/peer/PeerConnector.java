package io.vedette.node.subsystem.transaction.peer;

import io.vedette.protocol.topology.Endpoint;

/** Opens connections to the masters of other shards. */
public interface PeerConnector {
  /** Opens a connection to a copy's port. The listener is called later, on the shard's thread. */
  Connection connect(Endpoint to, Listener listener);

  /** Gets the events of one connection. */
  interface Listener {
    void onReceived(byte[] bytes);

    void onClosed();
  }

  /** One connection. Bytes that are sent before it is open are queued. */
  interface Connection {
    void send(byte[] bytes);

    long unsentBytes();

    void close();
  }
}
