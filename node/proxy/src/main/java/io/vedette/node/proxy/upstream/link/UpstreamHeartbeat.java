package io.vedette.node.proxy.upstream.link;

import io.vedette.protocol.resp.CommandText;

/**
 * Defines the heartbeat (PING) of an idle upstream connection and its interval. The heartbeat
 * detects an unresponsive master before a write is sent to it, whose outcome would then be unknown.
 */
public final class UpstreamHeartbeat {
  /** No heartbeat is sent if the connection has received a reply within this time. */
  public static final long AFTER_MS = 50;

  private static final long MAX_INTERVAL_MS = 500;

  /**
   * The heartbeat interval is the idle time divided by this number. A longer interval is acceptable
   * then, because infrequent commands rarely coincide with an undetected failure.
   */
  private static final int PROBES_BETWEEN_COMMANDS = 20;

  public static final byte[] PING = CommandText.of("PING");

  private UpstreamHeartbeat() {}

  /** Returns the heartbeat interval for a connection that has been unused this long. */
  public static long pauseMs(long unusedMs) {
    return Math.clamp(unusedMs / PROBES_BETWEEN_COMMANDS, AFTER_MS, MAX_INTERVAL_MS);
  }
}
