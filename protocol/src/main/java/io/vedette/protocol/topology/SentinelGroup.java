package io.vedette.protocol.topology;

import io.vedette.runtime.RedisVersion;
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
 * @param changes how often the voters have changed. After the first change, processes of a release
 *     without sentinel groups must not participate
 * @param changedAfter the last topology that had other voters
 * @param settings the database-wide values of the sentinels' configuration files, by directive
 */
public record SentinelGroup(
    List<Member> members,
    int changes,
    TopologyVersion changedAfter,
    Map<String, Integer> settings) {
  /** The setting that holds the default {@link RedisVersion#number} of the database. */
  public static final String REDIS_VERSION = "redis-version";

  /** The group in a topology of an earlier release, in which the configuration files apply. */
  public static final SentinelGroup NONE =
      new SentinelGroup(List.of(), 0, TopologyVersion.NONE, Map.of());

  /**
   * A voter, which its control address identifies.
   *
   * @param name empty until the sentinel has run
   */
  public record Member(Endpoint control, String name) {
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

  /**
   * Returns whether the other topology has lost this group although its voters have changed. That
   * happens when it comes from a release that does not know sentinel groups.
   */
  public boolean isDroppedBy(SentinelGroup other) {
    return changes > 0 && other.isNone();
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
}
