package io.vedette.node.subsystem.tracking;

import io.vedette.store.command.Tracker;
import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Implements the BCAST mode of CLIENT TRACKING: tracks the clients subscribed to each key prefix
 * and the keys changed since the last invalidation message.
 */
final class BroadcastTracking {
  /** The heap that one client's prefix takes beside its bytes. */
  private static final int PREFIX_BYTES = 480;

  private static final class Group {
    final Set<Tracker> trackingClients = new LinkedHashSet<>();

    /** The changed keys, each with its last writer; null if that client does not track. */
    Map<HashedBytes, Tracker> changed = new TreeMap<>();
  }

  private final Map<HashedBytes, Group> groups = new TreeMap<>();

  /** The distinct prefix lengths, in ascending order. */
  private int[] lengths = {};

  private long memoryBytes;

  long memoryBytes() {
    return memoryBytes;
  }

  int size() {
    return groups.size();
  }

  void join(Tracker trackingClient, HashedBytes prefix) {
    if (groups.computeIfAbsent(prefix, key -> new Group()).trackingClients.add(trackingClient)) {
      memoryBytes += PREFIX_BYTES + prefix.length();
      measure();
    }
  }

  /** Unsubscribes a client from all its prefixes. */
  void leave(Tracker trackingClient) {
    for (HashedBytes prefix : trackingClient.prefixes) {
      Group group = groups.get(prefix);
      if (group != null && group.trackingClients.remove(trackingClient)) {
        memoryBytes -= PREFIX_BYTES + prefix.length();
        if (group.trackingClients.isEmpty()) {
          groups.remove(prefix);
        }
      }
    }
    measure();
  }

  private void measure() {
    lengths = groups.keySet().stream().mapToInt(HashedBytes::length).distinct().sorted().toArray();
  }

  /**
   * Records a change to a key.
   *
   * @param by the client that changed it, if that client uses tracking
   * @return whether any client must be notified
   */
  boolean changed(byte[] bytes, int offset, int length, Tracker by) {
    HashedBytes key = null;
    for (int i = 0; i < lengths.length && lengths[i] <= length; i++) {
      Group group = groups.get(new HashedBytes(bytes, offset, lengths[i]));
      if (group != null) {
        if (key == null) {
          key = new HashedBytes(Arrays.copyOfRange(bytes, offset, offset + length));
        }
        group.changed.put(key, by);
      }
    }
    return key != null;
  }

  /** Passes each client the changed keys of each of its prefixes, and clears them. */
  void drain(BiConsumer<Tracker, Set<HashedBytes>> invalidationSink) {
    for (Group group : groups.values()) {
      if (!group.changed.isEmpty()) {
        Map<HashedBytes, Tracker> changed = group.changed;
        group.changed = new TreeMap<>();
        for (Tracker trackingClient : List.copyOf(group.trackingClients)) {
          Set<HashedBytes> keys =
              trackingClient.noLoop
                  ? keysChangedByOthers(changed, trackingClient)
                  : changed.keySet();
          if (!keys.isEmpty()) {
            invalidationSink.accept(trackingClient, keys);
          }
        }
      }
    }
  }

  private static Set<HashedBytes> keysChangedByOthers(
      Map<HashedBytes, Tracker> changed, Tracker self) {
    Map<HashedBytes, Tracker> others = new TreeMap<>(changed);
    others.values().removeIf(by -> by == self);
    return others.keySet();
  }
}
