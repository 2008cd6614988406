package io.vedette.node.subsystem.client;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.runtime.config.Directive;
import io.vedette.store.client.OutputLimits;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.CpuList;
import java.util.List;

/** The directives about clients, with Redis's names and, mostly, defaults. */
public final class ClientDirectives {
  public static final Directive<Boolean> PROTECTED_MODE = Directive.yesNo("protected-mode", true);
  public static final Directive<OutputLimits> OUTPUT_LIMITS =
      Directive.of("client-output-buffer-limit", new OutputLimitsType(), OutputLimits.DEFAULT);

  public static final Directive<Integer> COALESCE_REQUESTS_US =
      Directive.integer("coalesce-requests-us", 200, 0, 1000);

  private ClientDirectives() {}

  public static List<Directive<?>> all() {
    return List.of(
        ConnectionDirectives.TCP_BACKLOG,
        ConnectionDirectives.IO_THREADS,
        ConnectionDirectives.TCP_KEEPALIVE,
        LoginDirectives.MAXCLIENTS,
        ConnectionDirectives.TIMEOUT,
        COALESCE_REQUESTS_US,
        PROTECTED_MODE,
        OUTPUT_LIMITS,
        ConnectionDirectives.QUERY_BUFFER_LIMIT,
        ConnectionDirectives.PROTO_MAX_BULK_LEN,
        CpuList.SERVER_CPULIST);
  }
}
