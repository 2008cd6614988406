package io.vedette.control.wire;

import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.util.List;

/** Directives of every process that has a control port. */
public final class ControlDirectives {
  /** Whether unauthenticated peers are admitted. */
  public enum Openness {
    /** Only if no secret is configured, which requires a control port on a loopback address. */
    UNLESS_SECRET,
    YES,
    /** The process does not start without a secret. */
    NO
  }

  public static final Directive<String> DATABASE =
      Directive.text("database", "vedette").immutable();
  public static final Directive<List<String>> BIND =
      Directive.texts("bind", "127.0.0.1").immutable();

  /** File with the secret that the processes of a database share; empty: none. */
  public static final Directive<String> SECRET_FILE =
      Directive.text("control-secret-file", "").immutable();

  public static final Directive<Openness> OPEN =
      Directive.choice("control-open", Openness.UNLESS_SECRET).immutable();

  /** The cluster members to ask for the sentinels' addresses. */
  public static final Directive<List<String>> JOIN = Directive.texts("join").immutable();

  /** The failure domain of the process. Placement spreads each shard's copies over zones. */
  public static final Directive<String> ZONE = Directive.text("availability-zone", "").immutable();

  /** Replaces {@link #ZONE} in a standalone server, which only reports it and so may change it. */
  public static final Directive<String> STANDALONE_ZONE = Directive.text(ZONE.name(), "");

  /** The default control ports of nodes, sentinels and proxies. */
  public static final List<Integer> DEFAULT_CONTROL_PORTS = List.of(17_000, 36_379, 16_379);

  private ControlDirectives() {}

  /** Returns the zone of a node or standalone server; empty if it has none. */
  public static String zone(ConfigSet config) {
    return config.get(config.isExplicitlySet(ZONE) ? ZONE : STANDALONE_ZONE);
  }
}
