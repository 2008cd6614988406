package io.vedette.node.subsystem.replication;

import io.vedette.store.command.ClientSocket;
import java.util.function.Consumer;

/**
 * The connection to a master as CLIENT knows it. The link writes to it; commands of the stream are
 * answered to nobody.
 *
 * @param fileDescriptor -1 if it has none
 * @param end ends the link, and tells why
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
