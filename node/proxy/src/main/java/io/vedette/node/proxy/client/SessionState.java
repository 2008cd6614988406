package io.vedette.node.proxy.client;

import io.vedette.runtime.state.ProtocolState;

/**
 * The lifecycle of a {@link ProxySession}. A session can outlive its connection, because the proxy
 * executes the commands that a client sent before it disconnected.
 *
 * <pre>
 * from          to            when
 * OPEN          CLOSING       QUIT, a protocol error, the end of the input, or a forced close
 *               DISCONNECTED  the connection closes after the end of the input, with work left
 * CLOSING       DRAINING      the connection closes after the end of the input, with work left
 * DISCONNECTED  DRAINING      the last command has started, or one of them closes the session
 * DRAINING      CLOSED        the last reply arrives
 * any state     CLOSED        the connection closes before the end of the input or with no work
 *                             left, or a command is blocked after the end of the input
 * </pre>
 */
enum SessionState implements ProtocolState<SessionState> {
  /** Commands start and replies are delivered. */
  OPEN,

  /** No more commands start. Replies are delivered until the connection closes. */
  CLOSING,

  /** The connection is closed. Commands already received still start; replies are discarded. */
  DISCONNECTED,

  /** The connection is closed and no more commands start. Some are still in flight. */
  DRAINING,

  /** Blocked commands, subscriptions, and watched and tracked keys have been released. */
  CLOSED;

  @Override
  public boolean canTransitionTo(SessionState next) {
    return next == CLOSED
        || switch (this) {
          case OPEN -> next == CLOSING || next == DISCONNECTED;
          case CLOSING, DISCONNECTED -> next == DRAINING;
          case DRAINING, CLOSED -> false;
        };
  }

  /** Returns whether further commands of the client may start. */
  boolean startsCommands() {
    return this == OPEN || this == DISCONNECTED;
  }

  /** Returns whether replies and push messages are written to the client. */
  boolean deliversReplies() {
    return this == OPEN || this == CLOSING;
  }
}
