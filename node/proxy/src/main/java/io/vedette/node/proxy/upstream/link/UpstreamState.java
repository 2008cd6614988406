package io.vedette.node.proxy.upstream.link;

import io.vedette.runtime.state.ProtocolState;

/**
 * The lifecycle of a {@link ShardConnection}. Commands are sent only in {@link #READY}; in every
 * other state they are parked.
 *
 * <pre>
 * from           to             when
 * DISCONNECTED   CONNECTING     work is waiting and the retry delay has passed
 * CONNECTING     READY          the master accepts the handshake
 *                CONNECT_RETRY  the handshake is for an old epoch, or is refused temporarily
 * CONNECT_RETRY  CONNECTING     work is waiting and the retry delay has passed
 * READY          STALLED        a reply is overdue and more commands are waiting
 *                REFUSED        a command is refused, a script is busy, the epoch changes, or slots
 *                               move
 *                DRAINING       the master is replaced while commands are in flight
 * STALLED        READY          data arrives from the master
 *                REFUSED        the epoch changes, or slots move
 *                DRAINING       the master hands over, or the shard is removed
 * REFUSED        REHANDSHAKING  nothing is in flight, work is waiting, the retry delay has passed
 *                DRAINING       the master is replaced while commands are in flight
 * REHANDSHAKING  READY          the master accepts the handshake
 *                REFUSED        the handshake is for an old epoch, or is refused temporarily
 *                DRAINING       the master hands over, or the shard is removed
 * any state      DISCONNECTED   the socket fails or the proxy closes it
 * </pre>
 *
 * <p>There is no final state. Closing is idempotent, and a closed connection reconnects if it gets
 * another command, unless its shard has been removed.
 */
public enum UpstreamState implements ProtocolState<UpstreamState> {
  /** There is no socket. */
  DISCONNECTED,

  /** A socket that has never been ready is connecting or waiting for handshake replies. */
  CONNECTING,

  /** A socket that has never been ready is open and must repeat the handshake. */
  CONNECT_RETRY,

  /** The master has accepted the handshake. */
  READY,

  /**
   * The master has not replied for {@code UpstreamConnection.STALL_MS}. Sending nothing more limits
   * the number of writes with an unknown outcome if the master has failed.
   */
  STALLED,

  /** The handshake must be repeated as soon as all commands in flight are answered. */
  REFUSED,

  /** An established socket is waiting for the replies to a repeated handshake. */
  REHANDSHAKING,

  /** The master was replaced or the shard removed. Commands in flight may still be answered. */
  DRAINING;

  @Override
  public boolean canTransitionTo(UpstreamState next) {
    return next == DISCONNECTED
        || switch (this) {
          case DISCONNECTED, CONNECT_RETRY -> next == CONNECTING;
          case CONNECTING -> next == READY || next == CONNECT_RETRY;
          case READY -> next == STALLED || next == REFUSED || next == DRAINING;
          case STALLED, REHANDSHAKING -> next == READY || next == REFUSED || next == DRAINING;
          case REFUSED -> next == REHANDSHAKING || next == DRAINING;
          case DRAINING -> false;
        };
  }

  /**
   * Returns whether the current socket has been ready at some time. If so, the master may hold
   * state for it: unconfirmed writes, blocked commands, and watched or tracked keys.
   */
  public boolean isEstablished() {
    return this != DISCONNECTED && this != CONNECTING && this != CONNECT_RETRY;
  }

  /** Returns whether the last handshake was accepted and is still valid. */
  public boolean hasValidHandshake() {
    return this == READY || this == STALLED;
  }

  /** Returns whether a connection attempt or a handshake is in progress. */
  boolean isHandshaking() {
    return this == CONNECTING || this == REHANDSHAKING;
  }

  /** Returns whether a handshake must be started before more commands can be sent. */
  public boolean needsHandshake() {
    return this == DISCONNECTED || this == CONNECT_RETRY || this == REFUSED;
  }
}
