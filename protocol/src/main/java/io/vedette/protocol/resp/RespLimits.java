package io.vedette.protocol.resp;

/**
 * Limits on client requests, with Redis's values. A violation closes the connection.
 *
 * @param maxBulkBytes the maximum argument length, {@code proto-max-bulk-len}
 * @param maxArguments the maximum number of arguments per command
 */
public record RespLimits(int maxBulkBytes, int maxArguments) {
  /** Longest inline command and longest unterminated length line, in bytes. */
  public static final int MAX_INLINE_BYTES = 64 * 1024;

  /** {@code client-query-buffer-limit}: the limit on a connection's unexecuted input. */
  public static final int MAX_QUERY_BUFFER_BYTES = 1024 * 1024 * 1024;

  /** The limit on the unexecuted input of an unauthenticated connection. */
  public static final int MAX_UNAUTHENTICATED_QUERY_BYTES = 1024 * 1024;

  /** Limits of a client that may run commands. */
  public static final RespLimits AUTHENTICATED =
      new RespLimits(512 * 1024 * 1024, Integer.MAX_VALUE);

  /** Limits before {@code AUTH}, where a password is required. */
  public static final RespLimits UNAUTHENTICATED = new RespLimits(16 * 1024, 10);
}
