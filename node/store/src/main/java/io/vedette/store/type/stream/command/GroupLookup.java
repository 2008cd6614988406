package io.vedette.store.type.stream.command;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.group.StreamConsumer;
import io.vedette.store.type.stream.group.StreamGroup;

/** The stream and group that a command names, and its consumer. */
record GroupLookup(Execution x, int key, int groupName, StreamValue stream, StreamGroup group) {
  /**
   * Looks up a group for reading.
   *
   * @return a lookup with a null group if the stream or group is missing
   */
  static GroupLookup read(Execution x, int key, int groupName) {
    return of(x, key, groupName, x.find(key, StreamValue.KIND));
  }

  /** Looks up a group for writing. Call {@link #storeStream} after the change. */
  static GroupLookup write(Execution x, int key, int groupName) {
    // As in Redis, these commands count as a read of the key in the statistics, although they
    // write.
    StreamValue found = x.find(key, StreamValue.KIND);
    return of(x, key, groupName, found == null ? null : x.findForWrite(key, StreamValue.KIND));
  }

  private static GroupLookup of(Execution x, int key, int groupName, StreamValue stream) {
    StreamGroup group =
        stream == null
            ? null
            : stream.groups().get(x.bytes(), x.offset(groupName), x.length(groupName));
    return new GroupLookup(x, key, groupName, stream, group);
  }

  /** Throws if the stream or group is missing. */
  GroupLookup required() {
    return required("");
  }

  /** Like {@link #required()}, but appends a detail to the error message. */
  GroupLookup required(String detail) {
    if (group == null) {
      throw new CommandError(
          "NOGROUP No such key '"
              + x.text(key)
              + "' or consumer group '"
              + x.text(groupName)
              + "'"
              + detail);
    }
    return this;
  }

  /** The consumer that an argument names, or null. */
  StreamConsumer consumer(int name) {
    return group.consumer(x.bytes(), x.offset(name), x.length(name));
  }

  /** Returns the consumer and updates its seen time. A missing one is created and replicated. */
  StreamConsumer seenConsumer(int name, GroupEffects effects) {
    StreamConsumer consumer = consumer(name);
    if (consumer == null) {
      consumer = group.create(x.copy(name), x.nowMs());
      storeStream();
      effects.created(consumer);
      x.notify(EventClass.STREAM, "xgroup-createconsumer", key);
    }
    consumer.seenTimeMs = x.nowMs();
    return consumer;
  }

  /** Stores the stream after a group has changed. As in Redis, watchers are not notified. */
  void storeStream() {
    x.putBackSilently(key);
  }
}
