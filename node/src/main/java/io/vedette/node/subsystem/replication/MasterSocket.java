package io.vedette.node.subsystem.replication;

import io.vedette.store.command.ClientSocket;
import java.util.function.Consumer;

/**
 * Represents the connection to a master for the CLIENT command. Only the link writes to the
 * connection; replies to replicated commands are discarded.
 *
 * @param fileDescriptor -1 if it has none
 * @param end closes the link with a reason
 */
record MasterSocket(int fileDescriptor, Consumer<String> end) implements ClientSocket {
  private static final String KILLED = "closed by a client";

  @Override
  public void send(byte[] bytes, int offset, int length) {
    // No reply leaves a replica for its master.
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public void close() {
    end.accept(KILLED);
  }

  @Override
  public void abort() {
    end.accept(KILLED);
  }
}
