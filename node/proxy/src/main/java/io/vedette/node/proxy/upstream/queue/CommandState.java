package io.vedette.node.proxy.upstream.queue;

import io.vedette.runtime.state.ProtocolState;

/** The lifecycle of a {@link PendingCommand}. {@code DEVELOPMENT.md} has the diagram. */
enum CommandState implements ProtocolState<CommandState> {
  /** No connection has been chosen. The proxy may answer the command itself. */
  ACCEPTED,
  /** The client's queue keeps the command back, for a {@link HoldReason}. */
  HELD,
  /** A connection sends the command with its next batch. */
  QUEUED,
  SENT,
  /** The master has not executed the command, and is refusing those behind it. */
  REFUSED,
  /** The master answers later, with a push frame. */
  BLOCKED,
  /** The reply has arrived, and waits briefly for the publication of its messages. */
  EXECUTED,
  /** The socket was lost, and the command may have been executed. */
  IN_DOUBT,
  /** The command has turned out to need several shards, and subrequests answer it. */
  DELEGATED,
  /** The instance may be reused for another command. */
  ANSWERED;

  @Override
  public boolean canTransitionTo(CommandState next) {
    if (next == ANSWERED) {
      return this != ANSWERED;
    }
    return switch (this) {
      case ACCEPTED -> next == HELD || next == QUEUED;
      case HELD -> next == HELD || next == QUEUED || next == DELEGATED;
      case QUEUED -> next == HELD || next == SENT;
      case SENT ->
          next == HELD
              || next == QUEUED
              || next == REFUSED
              || next == BLOCKED
              || next == EXECUTED
              || next == IN_DOUBT;
      case REFUSED -> next == HELD || next == QUEUED;
      case BLOCKED -> next == HELD || next == QUEUED || next == IN_DOUBT;
      case IN_DOUBT -> next == QUEUED;
      case DELEGATED, EXECUTED -> false;
      case ANSWERED -> next == ACCEPTED;
    };
  }
}
