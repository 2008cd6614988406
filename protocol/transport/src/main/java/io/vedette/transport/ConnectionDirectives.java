package io.vedette.transport;

import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.config.Directive;

/** The socket options and request limits of client ports, which all kinds of process share. */
public final class ConnectionDirectives {
  public static final int DEFAULT_PORT = 6379;
  public static final int DEFAULT_SENTINEL_PORT = 26_379;
  public static final int DEFAULT_DATABASES = 16;

  private static final long MIN_LIMIT_BYTES = 1024 * 1024;

  public static final Directive<Integer> IO_THREADS =
      Directive.integer("io-threads", 1, 1, 128).immutable();
  public static final Directive<Integer> TIMEOUT =
      Directive.integer("timeout", 0, 0, Integer.MAX_VALUE);
  public static final Directive<Integer> TCP_BACKLOG =
      Directive.integer("tcp-backlog", 511, 0, Integer.MAX_VALUE).immutable();

  /** The kernel's default of two hours outlasts a load balancer's idle timeout. */
  public static final Directive<Integer> TCP_KEEPALIVE =
      Directive.integer("tcp-keepalive", 300, 0, Integer.MAX_VALUE);

  public static final Directive<Long> QUERY_BUFFER_LIMIT =
      sizeLimit("client-query-buffer-limit", RespLimits.MAX_QUERY_BUFFER_BYTES);
  public static final Directive<Long> PROTO_MAX_BULK_LEN =
      sizeLimit("proto-max-bulk-len", RespLimits.AUTHENTICATED.maxBulkBytes());

  private ConnectionDirectives() {}

  private static Directive<Long> sizeLimit(String name, long maxBytes) {
    return Directive.memory(name, maxBytes, MIN_LIMIT_BYTES, maxBytes);
  }
}
