package io.vedette.sentinel.config;

import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.runtime.RedisVersion;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The sentinel directives that have one value for the whole database: the value in the files of a
 * majority of the voters. The topology records it, so it holds while some of them are down.
 */
public enum AgreedSetting {
  REPLICAS("replicas", SentinelConfig::replicas),
  SPREAD_AFTER_MS("spread-after-milliseconds", SentinelConfig::spreadAfterMs),
  REPLACE_AFTER_MS("replace-after-milliseconds", SentinelConfig::replaceAfterMs),
  BALANCE_AFTER_MS("balance-after-milliseconds", SentinelConfig::balanceAfterMs),
  UNCLEAN_ELECTION_AFTER_MS(
      "unclean-election-after-milliseconds", SentinelConfig::uncleanElectionAfterMs),
  MAJORITY_ELECTION_AFTER_MS(
      "majority-election-after-milliseconds", SentinelConfig::majorityElectionAfterMs),
  /** A sentinel grants leases by its own value, and honors this one after a restart. */
  DOWN_AFTER_MS("down-after-milliseconds", SentinelConfig::downAfterMs),
  /** Only checked for mismatches, because it affects only the local sentinel. */
  FAILOVER_TIMEOUT_MS("failover-timeout", SentinelConfig::failoverTimeoutMs);

  /** The value of a directive that a configuration leaves to the database. */
  public static final int UNSET = -1;

  private static final int SCRIPT_TIMEOUT_MS = 60_000;
  private static final Map<String, Integer> NEW_DEFAULTS =
      Map.of(
          MAJORITY_ELECTION_AFTER_MS.directive,
          30_000,
          SentinelGroup.SCRIPT_TIMEOUT,
          SCRIPT_TIMEOUT_MS);

  private final String directive;
  private final ToIntFunction<SentinelConfig> configured;

  AgreedSetting(String directive, ToIntFunction<SentinelConfig> configured) {
    this.directive = directive;
    this.configured = configured;
  }

  public String directive() {
    return directive;
  }

  /** Returns the group's value, or else the configured one, or else 0. */
  public int in(SentinelGroup group, SentinelConfig config) {
    return group.settings().getOrDefault(directive, Math.max(0, configured.applyAsInt(config)));
  }

  /** Adds the settings that only a new database gets, so that an upgrade changes no behavior. */
  public static SentinelGroup ofNewDatabase(SentinelGroup group) {
    return withScriptTimeout(withDefaults(group))
        .withRedirects()
        .withSetting(SentinelGroup.REDIS_VERSION, RedisVersion.CURRENT.number());
  }

  /** Returns the defaults of a new database for which the group has no value, by directive. */
  public static Map<String, Integer> missingDefaults(SentinelGroup group) {
    Map<String, Integer> missing = new TreeMap<>(NEW_DEFAULTS);
    missing.keySet().removeAll(group.settings().keySet());
    return missing;
  }

  public static SentinelGroup withScriptTimeout(SentinelGroup group) {
    return group.withSetting(SentinelGroup.SCRIPT_TIMEOUT, SCRIPT_TIMEOUT_MS);
  }

  /** Adds the missing defaults except for the script timeout, which is adopted separately. */
  public static SentinelGroup withDefaults(SentinelGroup group) {
    Map<String, Integer> settings = missingDefaults(group);
    settings.remove(SentinelGroup.SCRIPT_TIMEOUT);
    settings.putAll(group.settings());
    return new SentinelGroup(group.members(), group.changes(), group.changedAfter(), settings);
  }

  /** Returns the values of one configuration, by directive. */
  public static Map<String, Integer> allOf(SentinelConfig config) {
    Map<String, Integer> all = new TreeMap<>();
    for (AgreedSetting setting : values()) {
      all.put(setting.directive, setting.configured.applyAsInt(config));
    }
    all.values().removeIf(value -> value == UNSET);
    return all;
  }
}
