package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.store.command.ClientSocket;

/**
 * Represents the connection to a master for the CLIENT command. Only the link writes to the
 * connection; replies to replicated commands are discarded.
 *
 * @param fileDescriptor -1 if it has none
 */
record MasterSocket(int fileDescriptor, ChildActorsAdapter.Child<MasterLink.Message> link)
    implements ClientSocket {
  private static final MasterLink.Closed KILLED = new MasterLink.Closed("closed by a client");

  @Override
  public void send(byte[] bytes, int offset, int length) {
    // A replica sends no replies to its master.
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public void close() {
    link.tell(KILLED);
  }

  @Override
  public void abort() {
    link.tell(KILLED);
  }
}
