package io.vedette.cluster.local;

import io.vedette.cluster.local.ClusterOptions.Setting;
import java.util.List;
import java.util.Map;

/**
 * The replication and persistence settings with which {@code up} and {@code init} create a cluster.
 */
public enum DurabilityPreset {
  /** No failover loses an acknowledged write. */
  SAFE("in-sync", "yes"),
  /** Asynchronous replication without an append-only file. */
  CACHE("no", "no");

  /** The description of the option that selects {@link #CACHE}. */
  public static final String CACHE_HELP =
      "Replicate asynchronously and keep no append-only file. This is faster, but a"
          + " failure can lose acknowledged writes.";

  /** The values of a standalone server, which override the defaults of a new database. */
  public static final List<Setting> OFF =
      SAFE.settings().stream().map(it -> new Setting(it.directive(), "no")).toList();

  private final List<Setting> settings;

  DurabilityPreset(String confirmWrites, String appendOnly) {
    settings =
        List.of(
            new Setting("confirm-writes", confirmWrites),
            new Setting("appendonly", appendOnly),
            new Setting("repl-backlog-shared", "yes"));
  }

  public List<Setting> settings() {
    return settings;
  }

  /**
   * Returns the values that a node's configuration has for the directives of a preset. An earlier
   * release may have written only some of these directives, or none.
   */
  static List<Setting> settingsIn(Map<String, String> directives) {
    return SAFE.settings.stream()
        .map(Setting::directive)
        .filter(directives::containsKey)
        .map(name -> new Setting(name, directives.get(name)))
        .toList();
  }
}
