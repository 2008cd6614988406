package io.vedette.store.channel;

import io.vedette.auth.acl.User;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The subscriptions of one client, in the order in which it made them. Confined to one thread. */
public final class Subscriptions {
  /** Null until the first subscription, because most clients never subscribe. */
  private Map<ChannelKind, Set<ChannelName>> byKind;

  /** The number of proxy clients per subscription, where it is not 1; null if unused. */
  private Map<ChannelKind, Map<ChannelName, Integer>> subscriberCount;

  /** Adds a name; returns whether it is a new one. */
  public boolean add(ChannelKind kind, ChannelName name) {
    if (byKind == null) {
      byKind = new EnumMap<>(ChannelKind.class);
    }
    return byKind.computeIfAbsent(kind, k -> new LinkedHashSet<>()).add(name);
  }

  public boolean has(ChannelKind kind, ChannelName name) {
    Set<ChannelName> names = setOf(kind);
    return names != null && names.contains(name);
  }

  /** Removes a name; returns whether it was there. */
  public boolean remove(ChannelKind kind, ChannelName name) {
    Set<ChannelName> names = setOf(kind);
    if (subscriberCount != null) {
      subscriberCount.get(kind).remove(name);
    }
    return names != null && names.remove(name);
  }

  /** Sets how many proxy clients share a subscription. Ignored if it does not exist. */
  public void subscriberCount(ChannelKind kind, ChannelName name, int count) {
    Set<ChannelName> names = setOf(kind);
    if (names != null && names.contains(name)) {
      if (subscriberCount == null) {
        subscriberCount = new EnumMap<>(ChannelKind.class);
        for (ChannelKind each : ChannelKind.values()) {
          subscriberCount.put(each, new HashMap<>());
        }
      }
      subscriberCount.get(kind).put(name, count);
    }
  }

  /** Returns how many clients share a subscription. */
  public int subscriberCount(ChannelKind kind, ChannelName name) {
    return subscriberCount == null ? 1 : subscriberCount.get(kind).getOrDefault(name, 1);
  }

  /** A copy of the names of a kind. */
  public List<ChannelName> names(ChannelKind kind) {
    Set<ChannelName> names = setOf(kind);
    return names == null ? List.of() : List.copyOf(names);
  }

  public int count(ChannelKind kind) {
    Set<ChannelName> names = setOf(kind);
    return names == null ? 0 : names.size();
  }

  /** Returns the count for confirmations, in which channels and patterns are added together. */
  public int reportedCount(ChannelKind kind) {
    return kind == ChannelKind.SHARD_CHANNEL
        ? count(kind)
        : count(ChannelKind.CHANNEL) + count(ChannelKind.PATTERN);
  }

  public boolean isEmpty() {
    return byKind == null || byKind.values().stream().allMatch(Set::isEmpty);
  }

  /** Whether the user lacks permission for any of these subscriptions. */
  public boolean hasForbiddenChannel(User user) {
    for (ChannelKind kind : ChannelKind.values()) {
      for (ChannelName name : names(kind)) {
        String channel = new String(name.bytes(), StandardCharsets.ISO_8859_1);
        if (!user.allowsChannel(channel, kind == ChannelKind.PATTERN)) {
          return true;
        }
      }
    }
    return false;
  }

  private Set<ChannelName> setOf(ChannelKind kind) {
    return byKind == null ? null : byKind.get(kind);
  }
}
