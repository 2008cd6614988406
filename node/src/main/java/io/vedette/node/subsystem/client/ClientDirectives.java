package io.vedette.node.subsystem.client;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.config.Directive;
import io.vedette.store.client.OutputLimits;
import io.vedette.transport.CpuList;
import java.util.List;

/** The directives about clients, with Redis's names and, mostly, defaults. */
public final class ClientDirectives {
  private static final long MIN_LIMIT_BYTES = 1024 * 1024;

  public static final Directive<Integer> TCP_BACKLOG =
      Directive.integer("tcp-backlog", 511, 0, Integer.MAX_VALUE).immutable();
  public static final Directive<Integer> IO_THREADS =
      Directive.integer("io-threads", 1, 1, 128).immutable();
  public static final Directive<Integer> TCP_KEEPALIVE =
      Directive.integer("tcp-keepalive", 300, 0, Integer.MAX_VALUE);
  public static final Directive<Integer> TIMEOUT =
      Directive.integer("timeout", 0, 0, Integer.MAX_VALUE);
  public static final Directive<Boolean> PROTECTED_MODE = Directive.yesNo("protected-mode", true);
  public static final Directive<OutputLimits> OUTPUT_LIMITS =
      Directive.of("client-output-buffer-limit", new OutputLimitsType(), OutputLimits.DEFAULT);
  public static final Directive<Long> QUERY_BUFFER_LIMIT =
      Directive.memory(
          "client-query-buffer-limit",
          RespLimits.MAX_QUERY_BUFFER_BYTES,
          MIN_LIMIT_BYTES,
          RespLimits.MAX_QUERY_BUFFER_BYTES);
  public static final Directive<Long> PROTO_MAX_BULK_LEN =
      Directive.memory(
          "proto-max-bulk-len",
          RespLimits.AUTHENTICATED.maxBulkBytes(),
          MIN_LIMIT_BYTES,
          RespLimits.AUTHENTICATED.maxBulkBytes());

  public static final Directive<Integer> COALESCE_REQUESTS_US =
      Directive.integer("coalesce-requests-us", 200, 0, 1000);

  private ClientDirectives() {}

  public static List<Directive<?>> all() {
    return List.of(
        TCP_BACKLOG,
        IO_THREADS,
        TCP_KEEPALIVE,
        LoginDirectives.MAXCLIENTS,
        TIMEOUT,
        COALESCE_REQUESTS_US,
        PROTECTED_MODE,
        OUTPUT_LIMITS,
        QUERY_BUFFER_LIMIT,
        PROTO_MAX_BULK_LEN,
        CpuList.SERVER_CPULIST);
  }
}
