package io.vedette.control;

import io.vedette.control.message.ExternalAddress;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.util.regex.Pattern;

/** The directives that set an {@link ExternalAddress}. */
public record ExternalDirectives(
    Directive<String> host, Directive<Integer> port, Directive<Integer> replicaPort) {
  private static final Pattern HOST_WITH_PORT = Pattern.compile("([^:]*|\\[.*]):\\d+");
  private static final String PORT_IN_HOST = "expected a host without a port; use announce-port";

  public static final ExternalDirectives SENTINEL = withPrefix("");

  /** For the proxy that is embedded in a node. */
  public static final ExternalDirectives NODE = withPrefix("proxy-");

  /** A proxy also accepts a node's names, because {@code up --set} passes those on to it. */
  public static final ExternalDirectives PROXY = withPrefix("").withAliases(NODE);

  private static ExternalDirectives withPrefix(String prefix) {
    return new ExternalDirectives(
        Directive.text(prefix + "announce-client-host", "")
            .unless(host -> HOST_WITH_PORT.matcher(host).matches() ? PORT_IN_HOST : null)
            .immutable(),
        Directive.integer(prefix + "announce-port", 0, 0, 65_535).immutable(),
        Directive.integer(prefix + "announce-replica-port", 0, 0, 65_535).immutable());
  }

  private ExternalDirectives withAliases(ExternalDirectives other) {
    return new ExternalDirectives(
        host.alias(other.host.name()),
        port.alias(other.port.name()),
        replicaPort.alias(other.replicaPort.name()));
  }

  public ExternalAddress ofProxy(ConfigSet values) {
    return new ExternalAddress(values.get(host), values.get(port), values.get(replicaPort));
  }

  public ExternalAddress ofSentinel(ConfigSet values) {
    return new ExternalAddress(values.get(host), values.get(port), 0);
  }
}
