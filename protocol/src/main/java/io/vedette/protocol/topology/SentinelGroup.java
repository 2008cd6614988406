package io.vedette.protocol.topology;

import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.json.Document;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The sentinels that vote, and the settings that they have agreed on. The group is part of the
 * topology, so a majority of the sentinels decides each change of it.
 *
 * @param members in the order in which they joined
 * @param changes how often the voters have changed
 * @param changedAfter the last topology that had other voters
 * @param settings the database-wide values of the sentinels' configuration files, by directive, and
 *     the feature level. A sentinel keeps the settings that it does not know
 */
public record SentinelGroup(
    List<Member> members,
    int changes,
    TopologyVersion changedAfter,
    Map<String, Integer> settings) {
  /** The setting that holds the default {@link RedisVersion#number} of the database. */
  public static final String REDIS_VERSION = "redis-version";

  /**
   * The setting under which a shard answers MOVED to other shards' keys before any slot has moved.
   */
  public static final String REDIRECT_FOREIGN_KEYS = "redirect-foreign-keys";

  /** A value of {@link #REDIRECT_FOREIGN_KEYS}: the shards may still hold older misplaced keys. */
  private static final int REDIRECTS = 1;

  /** A value of {@link #REDIRECT_FOREIGN_KEYS}. Releases before 0.11 treat all values alike. */
  private static final int REDIRECTS_WITHOUT_MISPLACED_KEYS = 2;

  /** The setting that holds the database's default for the nodes' directive of the same name. */
  public static final String SCRIPT_TIMEOUT = "script-timeout-ms";

  /** The setting that is present while any voter is configured to write an archive. */
  public static final String ARCHIVING = "archiving";

  /** A value of {@link #ARCHIVING}: a standby follows the archive, or that is not known yet. */
  public static final int WITH_STANDBY = 1;

  public static final int WITHOUT_STANDBY = 2;

  private static final String FEATURE_LEVEL = "feature-level";
  private static final String LAYOUT_PENDING = "layout-pending";
  private static final String REBALANCING_HELD = "rebalancing-held";
  private static final String SAFE_DEFAULTS = "safe-defaults";
  private static final String UPGRADE_HELD = "upgrade-held";
  private static final String UPGRADE_HOLDS = "upgrade-holds";

  /** The group in a topology of an earlier release, in which the configuration files apply. */
  public static final SentinelGroup NONE =
      new SentinelGroup(List.of(), 0, TopologyVersion.NONE, Map.of());

  /**
   * A voter, which its control address identifies.
   *
   * @param name empty until the sentinel has run
   */
  public record Member(Endpoint control, String name) implements Document {
    @Override
    public String toString() {
      return name.isEmpty() ? control.toString() : name + " (" + control + ")";
    }
  }

  public SentinelGroup {
    members = List.copyOf(members);
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  public boolean isNone() {
    return members.isEmpty();
  }

  /** Returns the control addresses of the members. */
  public List<Endpoint> voters() {
    return members.stream().map(Member::control).toList();
  }

  public boolean contains(Endpoint control) {
    return members.stream().anyMatch(member -> member.control.equals(control));
  }

  /** Returns the members that have this name or control address. */
  public List<Member> find(String nameOrAddress) {
    return members.stream()
        .filter(it -> it.name.equals(nameOrAddress) || it.control.toString().equals(nameOrAddress))
        .toList();
  }

  /** Returns whether a process with this committed topology version knows the current voters. */
  public boolean isKnownAt(TopologyVersion known) {
    return known.isNewerThan(changedAfter);
  }

  /** Returns the Redis version that the database was created with; empty before release 0.6. */
  public Optional<RedisVersion> createdRedisVersion() {
    return Optional.ofNullable(settings.get(REDIS_VERSION)).map(RedisVersion::new);
  }

  public FeatureLevel featureLevel() {
    return new FeatureLevel(settings.getOrDefault(FEATURE_LEVEL, FeatureLevel.FIRST.number()));
  }

  public SentinelGroup withFeatureLevel(FeatureLevel level) {
    return withSetting(FEATURE_LEVEL, level.number());
  }

  /**
   * Returns the group of a database that is created at this level. Below level 6 it gets no safe
   * defaults, because a node of release 0.10 would ignore them and stop writing its AOF.
   */
  public SentinelGroup createdAt(FeatureLevel level) {
    SentinelGroup created = withFeatureLevel(level);
    return level.isAtLeast(FeatureLevel.RELEASE_0_11)
        ? created.withSetting(SAFE_DEFAULTS, 1)
        : created;
  }

  /** Returns whether the nodes keep an AOF and confirm writes unless directives say otherwise. */
  public boolean hasSafeDefaults() {
    return settings.containsKey(SAFE_DEFAULTS);
  }

  /** Raises an obsolete feature level, also during a hold. */
  public SentinelGroup withServingLevel() {
    return featureLevel().isObsolete() ? withFeatureLevel(FeatureLevel.MIN_SERVING) : this;
  }

  public boolean redirectsForeignKeys() {
    return settings.containsKey(REDIRECT_FOREIGN_KEYS);
  }

  public SentinelGroup withRedirects() {
    return redirectsForeignKeys() ? this : withSetting(REDIRECT_FOREIGN_KEYS, REDIRECTS);
  }

  /** Returns whether it is known that no client has stored a key on the wrong shard. */
  public boolean excludesMisplacedKeys() {
    return settings.getOrDefault(REDIRECT_FOREIGN_KEYS, 0) == REDIRECTS_WITHOUT_MISPLACED_KEYS;
  }

  /** Records that no shard holds a misplaced key, and makes the shards refuse new ones. */
  public SentinelGroup withoutMisplacedKeys() {
    return isNone() ? this : withSetting(REDIRECT_FOREIGN_KEYS, REDIRECTS_WITHOUT_MISPLACED_KEYS);
  }

  /** Returns whether another site could be promoted from this cluster's archive. */
  public boolean hasStandby() {
    return settings.getOrDefault(ARCHIVING, WITHOUT_STANDBY) == WITH_STANDBY;
  }

  /** Returns whether the operator prevents a raise of the feature level. */
  public boolean isUpgradeHeld() {
    return settings.getOrDefault(UPGRADE_HELD, 0) != 0;
  }

  /** Returns how many holds have been committed. */
  public int upgradeHolds() {
    return settings.getOrDefault(UPGRADE_HOLDS, 0);
  }

  /** Every hold is a change, so that consensus orders it after a pending end of the last one. */
  public SentinelGroup withUpgradeHeld(boolean isHeld) {
    if (isHeld) {
      return withSetting(UPGRADE_HELD, 1).withSetting(UPGRADE_HOLDS, upgradeHolds() + 1);
    }
    return isUpgradeHeld() ? withSetting(UPGRADE_HELD, 0) : this;
  }

  /** Returns whether automatic slot rebalancing stays off, because only drills have resharded. */
  public boolean isRebalancingHeld() {
    return settings.getOrDefault(REBALANCING_HELD, 0) != 0;
  }

  public SentinelGroup withRebalancingHeld(boolean isHeld) {
    return isNone() || isHeld == isRebalancingHeld()
        ? this
        : withSetting(REBALANCING_HELD, isHeld ? 1 : 0);
  }

  /** Returns whether a standby has taken slots or rules whose keys may not have moved yet. */
  public boolean isLayoutPending() {
    return settings.getOrDefault(LAYOUT_PENDING, 0) != 0;
  }

  public SentinelGroup withLayoutPending(boolean isPending) {
    return isPending == isLayoutPending() ? this : withSetting(LAYOUT_PENDING, isPending ? 1 : 0);
  }

  public SentinelGroup withSetting(String name, int value) {
    Map<String, Integer> changed = new TreeMap<>(settings);
    changed.put(name, value);
    return new SentinelGroup(members, changes, changedAfter, changed);
  }
}
