package io.vedette.node.subsystem.pubsub;

import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.command.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the messages that a new master publishes before all proxies have subscribed on it. Confined
 * to the shard's thread.
 */
final class RecentMessages {
  static final long MAX_BYTES = 8L << 20;
  private static final int OVERHEAD_BYTES = 100;

  sealed interface Item {}

  record Message(ChannelKind kind, ChannelName channel, byte[] payload) implements Item {}

  record Marker(byte[] frame) implements Item {}

  private final List<Item> items = new ArrayList<>();

  /** The proxy connections that await a replay. They receive no messages directly until then. */
  private final Set<Session> readers = new HashSet<>();

  private boolean isRecording;
  private long bytes;

  void start() {
    stop();
    isRecording = true;
  }

  void stop() {
    isRecording = false;
    items.clear();
    readers.clear();
    bytes = 0;
  }

  boolean isRecording() {
    return isRecording;
  }

  void add(ChannelKind kind, ChannelName channel, byte[] payload, int offset, int length) {
    bytes += OVERHEAD_BYTES + channel.bytes().length + length;
    if (bytes > MAX_BYTES) {
      stop();
    } else {
      items.add(new Message(kind, channel, Arrays.copyOfRange(payload, offset, offset + length)));
    }
  }

  void addMarker(byte[] frame) {
    if (isRecording) {
      items.add(new Marker(frame));
    }
  }

  void addReader(Session session) {
    if (isRecording) {
      readers.add(session);
    }
  }

  boolean hasReaders() {
    return !readers.isEmpty();
  }

  boolean hasReader(Session session) {
    return isRecording && readers.contains(session);
  }

  /** Returns everything since the promotion; empty if the session can no longer get it. */
  Optional<List<Item>> removeReader(Session session) {
    return readers.remove(session) ? Optional.of(items) : Optional.empty();
  }
}
