package io.vedette.node.copy;

import io.vedette.control.wire.ControlDirectives;
import io.vedette.http.WebDirectives;
import io.vedette.node.subsystem.acl.AccessDirectives;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.process.Watchdog;
import io.vedette.transport.tls.TlsDirectives;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the directives that every shard copy accepts: those of its subsystems and those common to
 * all processes.
 */
public final class CopyDirectives {
  private CopyDirectives() {}

  /**
   * Validates combinations of directives. Call it after all are loaded.
   *
   * @throws ConfigException if they conflict
   */
  public static void check(ConfigSet config) throws ConfigException {
    AccessDirectives.check(config);
  }

  /** Returns log messages for the configured directives that have no effect. */
  public static List<String> idle(ConfigSet config) {
    return config.idle().entrySet().stream()
        .map(group -> "Ignoring " + String.join(", ", group.getValue()) + ": " + group.getKey())
        .toList();
  }

  /** Returns the common directives plus those of a process role. */
  public static Directives with(List<Directive<?>> more) {
    List<Directive<?>> all = new ArrayList<>();
    CopySubsystems.all().forEach(subsystem -> all.addAll(subsystem.directives()));
    all.addAll(TlsDirectives.all());
    all.addAll(WebDirectives.all());
    all.add(Watchdog.EXIT);
    all.addAll(NoOpDirectives.all());
    all.addAll(UnsupportedDirectives.all());
    all.addAll(NewerDirectives.all());
    boolean isNode = more.contains(ClusterDirectives.CLUSTER_CLIENTS);
    for (Directive<?> directive : ClusterDirectives.dependent()) {
      all.add(isNode ? directive : directive.noOp("a standalone server has no cluster clients"));
    }
    all.add(isNode ? ControlDirectives.ZONE : ControlDirectives.STANDALONE_ZONE);
    all.addAll(more);
    return Directives.of(all)
        .withAliases(NewerDirectives.NAMES)
        .withFallbacks(DirectiveFallbacks.byName());
  }
}
