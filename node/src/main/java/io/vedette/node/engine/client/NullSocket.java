package io.vedette.node.engine.client;

import io.vedette.store.command.ClientSocket;

/**
 * A socket that discards all output, for a session without a connection, such as that of a script.
 */
public enum NullSocket implements ClientSocket {
  INSTANCE;

  @Override
  public void send(byte[] bytes, int offset, int length) {
    // The caller reads the replies from their buffer.
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public void close() {
    // There is no connection.
  }

  @Override
  public void abort() {
    // There is no connection.
  }
}
