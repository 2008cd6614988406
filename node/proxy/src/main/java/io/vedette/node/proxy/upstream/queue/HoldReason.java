package io.vedette.node.proxy.upstream.queue;

/** What a command waits for while its client's queue holds it. */
enum HoldReason {
  /** The queue's next choice of a connection, at the end of this loop iteration. */
  ROUTE,
  /** The reply to an earlier command that it {@linkplain CommandEffect#dependsOn depends on}. */
  EARLIER_COMMAND,
  /** The end of the cross-shard transaction that has locked its keys. */
  LOCK,
  /** The confirmation of the current subscriptions by its channel's new shard. */
  SUBSCRIPTIONS,
  /** A {@link MessageGate} of its client. */
  MESSAGE_GATE,
  /** Memory for its reply. */
  MEMORY,
  /**
   * Only its reply: it needed the watches or the unconfirmed writes that its connection has lost.
   */
  CONNECTION_STATE_LOST;

  /** Whether the queue itself finds out when the wait is over. */
  boolean isEndedByQueue() {
    return this == ROUTE || this == EARLIER_COMMAND || this == CONNECTION_STATE_LOST;
  }
}
