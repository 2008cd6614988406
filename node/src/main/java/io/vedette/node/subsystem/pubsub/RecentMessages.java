package io.vedette.node.subsystem.pubsub;

import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.command.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the messages that a new master publishes before all proxies have subscribed on it. Confined
 * to the shard's thread.
 */
final class RecentMessages {
  static final long KEEP_MS = 5_000;

  /** The time within which proxies normally subscribe on a new master. */
  static final long SUBSCRIBE_MS = 1_000;

  static final long MAX_BYTES = 8L << 20;
  private static final int OVERHEAD_BYTES = 100;

  record Message(ChannelKind kind, ChannelName channel, byte[] payload) {}

  private final List<Message> messages = new ArrayList<>();

  /** The proxy connections that await a replay. They receive no messages directly until then. */
  private final Set<Session> readers = Collections.newSetFromMap(new IdentityHashMap<>());

  private boolean isRecording;
  private long startedMs;
  private long bytes;

  void start(long nowMs) {
    stop();
    extend(nowMs);
  }

  /** Restarts the time limit without discarding messages. */
  void extend(long nowMs) {
    isRecording = true;
    startedMs = nowMs;
  }

  void stop() {
    isRecording = false;
    messages.clear();
    readers.clear();
    bytes = 0;
  }

  void tick(long nowMs) {
    if (isRecording && nowMs - startedMs >= KEEP_MS) {
      stop();
    }
  }

  boolean isRecording() {
    return isRecording;
  }

  boolean expectsReaders(long nowMs) {
    return !messages.isEmpty() && nowMs - startedMs < SUBSCRIBE_MS;
  }

  void add(ChannelKind kind, ChannelName channel, byte[] payload, int offset, int length) {
    bytes += OVERHEAD_BYTES + channel.bytes().length + length;
    if (bytes > MAX_BYTES) {
      stop();
    } else {
      messages.add(
          new Message(kind, channel, Arrays.copyOfRange(payload, offset, offset + length)));
    }
  }

  void addReader(Session session) {
    if (isRecording) {
      readers.add(session);
    }
  }

  boolean hasReader(Session session) {
    return isRecording && readers.contains(session);
  }

  /** Returns all messages since the promotion; empty if the session can no longer get them. */
  Optional<List<Message>> removeReader(Session session) {
    return readers.remove(session) ? Optional.of(messages) : Optional.empty();
  }
}
