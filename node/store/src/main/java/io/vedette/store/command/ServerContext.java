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

  /** Returns the client whose command or script is running; null if there is none. */
  default Session running() {
    return null;
  }

  /**
   * Blocks the client of the running command, which must not reply. {@link #unblock} sends the
   * reply and resumes the client's later commands.
   */
  void block(Session session);

  /**
   * Replies to a blocked client, if it is still connected, and resumes its commands.
   *
   * @param reply empty for no reply
   */
  void unblock(Session session, byte[] reply);

  /** Closes another client's connection at once, ending its waits and subscriptions. */
  void close(Session session);

  /**
   * Sends an out-of-band message, in order with the client's replies. The client of the running
   * command gets it after that command's reply. A client that reads too slowly is disconnected.
   */
  void push(Session session, byte[] bytes, int offset, int length);

  /** Called when a connection is closed because it appears to come from a web browser. */
  default void onCrossProtocolAttack(Session session) {}
}
