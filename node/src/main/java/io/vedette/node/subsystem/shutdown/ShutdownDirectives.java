package io.vedette.node.subsystem.shutdown;

import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.util.List;

/** Directives for shutdown, with Redis's names and defaults. */
public final class ShutdownDirectives {
  public static final Directive<Integer> SHUTDOWN_TIMEOUT =
      Directive.integer("shutdown-timeout", 10, 0, Integer.MAX_VALUE / 1000);

  public static final Directive<ShutdownRequest> SHUTDOWN_ON_SIGINT =
      Directive.of("shutdown-on-sigint", new ShutdownType(), ShutdownRequest.DEFAULT);

  public static final Directive<ShutdownRequest> SHUTDOWN_ON_SIGTERM =
      Directive.of("shutdown-on-sigterm", new ShutdownType(), ShutdownRequest.DEFAULT);

  /** Returns the shutdown options for a signal name (TERM or INT). */
  public static ShutdownRequest onSignal(ConfigSet config, String name) {
    return config.get(name.equals("INT") ? SHUTDOWN_ON_SIGINT : SHUTDOWN_ON_SIGTERM);
  }

  private ShutdownDirectives() {}

  static List<Directive<?>> all() {
    return List.of(SHUTDOWN_TIMEOUT, SHUTDOWN_ON_SIGINT, SHUTDOWN_ON_SIGTERM);
  }
}
