package io.vedette.node.copy;

import io.vedette.control.BackupQueries;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives;
import io.vedette.node.subsystem.control.role.SiteGuard;
import io.vedette.node.subsystem.verify.VerifySubsystem;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.config.InvalidValueException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Applies database-wide settings to this node. A local CONFIG SET stays in effect until the
 * database-wide value of the same directive changes or the node restarts. Thread-safe.
 */
public final class DatabaseSettings {
  /** Directives that are node-specific or that define users. */
  private static final Set<String> OWN =
      Set.of(
          "bind-source-addr",
          "masterauth",
          "masteruser",
          "replica-announce-ip",
          "replica-announce-port",
          "replica-announced",
          "replica-priority",
          "requirepass");

  /** Settings that only sentinels use; nodes ignore them. */
  private static final Set<String> OF_SENTINELS =
      Set.of(DatabaseSize.REPLICAS, LeavingNodes.SETTING);

  /** Lazy holder: loaded on first use. */
  private static final class Known {
    static final Directives DIRECTIVES =
        CopyDirectives.with(
            List.of(
                ClusterDirectives.CLUSTER_CLIENTS,
                SiteGuard.MAX_ARCHIVE_LAG,
                VerifySubsystem.INTERVAL));
  }

  private final ConfigSet config;
  private final Consumer<String> log;
  private Map<String, String> known = Map.of();
  private Map<String, Long> knownRemovalCounts = Map.of();

  /**
   * @param config the node's configuration
   * @param log receives warnings about settings that cannot be applied
   */
  public DatabaseSettings(ConfigSet config, Consumer<String> log) {
    this.config = config;
    this.log = log;
  }

  /**
   * Returns the canonical name of a directive that can be database-wide; otherwise empty.
   *
   * @param name a name or alias, case-insensitive
   */
  public static Optional<String> nameOf(String name) {
    return Optional.<Directive<?>>ofNullable(Known.DIRECTIVES.find(name.toLowerCase(Locale.ROOT)))
        .filter(directive -> !directive.isGuarded())
        .map(Directive::name)
        .filter(
            proper -> !OWN.contains(proper) && !isAddress(proper) && !proper.startsWith("tls-"));
  }

  private static boolean isAddress(String name) {
    return ClusterDirectives.ADDRESS.stream().anyMatch(directive -> directive.name().equals(name));
  }

  /**
   * @param settings the database-wide values by directive name
   * @param removalCounts reveal the removal of a value that arrived only as a proxy's command
   */
  public synchronized void applySettings(
      Map<String, String> settings, Map<String, Long> removalCounts) {
    Set<String> removed = new TreeSet<>(removalCounts.keySet());
    removed.removeIf(name -> removalCounts.get(name).equals(knownRemovalCounts.get(name)));
    settings.forEach((name, value) -> {
      if (!OF_SENTINELS.contains(name)
          && !BackupQueries.isSetting(name)
          && (removed.contains(name) || !value.equals(known.get(name)))) {
        take(name, value);
      }
    });
    removed.stream().filter(name -> !settings.containsKey(name)).forEach(this::revert);
    known = Map.copyOf(settings);
    knownRemovalCounts = Map.copyOf(removalCounts);
  }

  private void revert(String name) {
    try {
      config.revert(name);
    } catch (InvalidValueException e) {
      log.accept("Cannot restore the configured value of " + name + ": " + e.getMessage());
    }
  }

  private void take(String name, String value) {
    if (isAddress(name)) {
      // Earlier releases stored an address as a database-wide setting but never applied it.
      // Applying it would give all nodes the same address.
      log.accept("Ignoring the database-wide value of " + name + "; set it on each node instead");
      return;
    }
    try {
      config.adopt(name, value);
    } catch (InvalidValueException e) {
      log.accept(
          name
              + " "
              + value
              + " is set for the database, but could not be applied on this node: "
              + e.getMessage());
    }
  }
}
