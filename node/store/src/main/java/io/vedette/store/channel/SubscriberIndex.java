package io.vedette.store.channel;

import io.vedette.runtime.glob.Glob;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Maps channels and patterns to their subscribers. The cost of a channel lookup does not depend on
 * the subscribers of other channels. Every pattern is tested against every message, as in Redis.
 * Confined to one thread.
 *
 * @param <S> the type of subscribers, which are compared with {@code equals}
 */
public final class SubscriberIndex<S> {
  /** Delivers a message to one subscriber. Must not change any subscription. */
  @FunctionalInterface
  public interface Delivery<S> {
    /**
     * @param kind the kind of the subscription
     * @param pattern the matching pattern; null for a channel
     * @return the number of clients that received the message
     */
    int deliver(S subscriber, ChannelKind kind, ChannelName pattern);
  }

  /** The heap that one subscription takes beside its name, here and in the subscriber. */
  private static final int SUBSCRIPTION_BYTES = 400;

  private final Map<ChannelKind, Map<ChannelName, Set<S>>> byKind =
      new EnumMap<>(ChannelKind.class);
  private long memoryBytes;

  public SubscriberIndex() {
    byKind.put(ChannelKind.CHANNEL, new HashMap<>());
    // Pattern messages are delivered in subscription order.
    byKind.put(ChannelKind.PATTERN, new LinkedHashMap<>());
    byKind.put(ChannelKind.SHARD_CHANNEL, new HashMap<>());
  }

  /** Adds a subscriber; returns whether it is the name's first one. */
  public boolean add(ChannelKind kind, ChannelName name, S subscriber) {
    Map<ChannelName, Set<S>> names = byKind.get(kind);
    Set<S> subscribers = names.get(name);
    boolean first = subscribers == null;
    if (first) {
      subscribers = LinkedHashSet.newLinkedHashSet(2);
      names.put(name, subscribers);
    }
    memoryBytes += subscribers.add(subscriber) ? SUBSCRIPTION_BYTES + name.bytes().length : 0;
    return first;
  }

  /** Removes a subscriber; returns whether it was the name's last one. */
  public boolean remove(ChannelKind kind, ChannelName name, S subscriber) {
    Set<S> subscribers = byKind.get(kind).get(name);
    if (subscribers == null || !subscribers.remove(subscriber)) {
      return false;
    }
    memoryBytes -= SUBSCRIPTION_BYTES + name.bytes().length;
    if (!subscribers.isEmpty()) {
      return false;
    }
    byKind.get(kind).remove(name);
    return true;
  }

  /** Estimates the heap that the subscriptions take. */
  public long memoryBytes() {
    return memoryBytes;
  }

  /** Visits the subscribers of a name. The visitor must not change any subscription. */
  public void forEach(ChannelKind kind, ChannelName name, Consumer<S> visitor) {
    Set<S> subscribers = byKind.get(kind).get(name);
    if (subscribers != null) {
      subscribers.forEach(visitor);
    }
  }

  /** Whether there are no channel or pattern subscribers. Shard channels do not count. */
  public boolean hasNoListeners() {
    return byKind.get(ChannelKind.CHANNEL).isEmpty() && byKind.get(ChannelKind.PATTERN).isEmpty();
  }

  /** Number of subscribers to a name. */
  public int subscribers(ChannelKind kind, ChannelName name) {
    Set<S> subscribers = byKind.get(kind).get(name);
    return subscribers == null ? 0 : subscribers.size();
  }

  /** Number of names that have subscribers. */
  public int names(ChannelKind kind) {
    return byKind.get(kind).size();
  }

  /** A copy of the names that have subscribers. */
  public Collection<ChannelName> allNames(ChannelKind kind) {
    return List.copyOf(byKind.get(kind).keySet());
  }

  /** The names that have subscribers and match a glob pattern; all for null. */
  public List<ChannelName> matching(ChannelKind kind, ChannelName pattern) {
    Predicate<ChannelName> wanted =
        name -> pattern == null || Glob.matches(pattern.bytes(), name.bytes());
    return byKind.get(kind).keySet().stream().filter(wanted).toList();
  }

  /**
   * Delivers a message to a channel's subscribers and, unless it is a shard channel, then to those
   * of every matching pattern.
   *
   * @return the number of receivers, counting a client once per matching subscription
   */
  public int publish(ChannelKind kind, ChannelName channel, Delivery<S> delivery) {
    int delivered = 0;
    Set<S> direct = byKind.get(kind).get(channel);
    if (direct != null) {
      for (S subscriber : direct) {
        delivered += delivery.deliver(subscriber, kind, null);
      }
    }
    if (kind != ChannelKind.CHANNEL) {
      return delivered;
    }
    for (Map.Entry<ChannelName, Set<S>> pattern : byKind.get(ChannelKind.PATTERN).entrySet()) {
      if (Glob.matches(pattern.getKey().bytes(), channel.bytes())) {
        for (S subscriber : pattern.getValue()) {
          delivered += delivery.deliver(subscriber, ChannelKind.PATTERN, pattern.getKey());
        }
      }
    }
    return delivered;
  }
}
