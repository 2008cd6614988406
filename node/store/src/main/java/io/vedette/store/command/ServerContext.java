package io.vedette.store.command;

import java.util.Collection;

/**
 * Gives command handlers access to the clients of the shard copy: to list, block, unblock and close
 * them, and to push messages to them. Implemented by the shard; used only on its thread.
 */
public interface ServerContext {
  /** The connected clients, in order of their ids. */
  Collection<Session> sessions();

  /** The client of that id, or null. */
  default Session session(long id) {
    return sessions().stream().filter(session -> session.id() == id).findAny().orElse(null);
  }

  /** The client whose command is being executed, perhaps by its script; null if nobody's is. */
  default Session running() {
    return null;
  }

  /**
   * Makes a client wait: its further commands are executed after {@link #unblock}. For the client
   * whose command is being executed, which must leave the reply to {@link #unblock}.
   */
  void block(Session session);

  /**
   * Answers a client that waits, if it is still there, and goes on with its commands.
   *
   * @param reply empty if it is to get none
   */
  void unblock(Session session, byte[] reply);

  /** Closes another client's connection at once: it waits for nothing and hears nothing more. */
  void close(Session session);

  /**
   * Sends a client something that is no reply of its: a message, an event. It leaves soon, in order
   * with the replies; to the client whose command is being executed, after that command's reply. A
   * client that takes too little is closed.
   */
  void push(Session session, byte[] bytes, int offset, int length);

  /** A browser may have been made to talk to this port; its connection is being closed. */
  default void onCrossProtocolAttack(Session session) {}
}
