package io.vedette.store.type.stream;

import io.vedette.store.keyspace.value.ContentHash;
import io.vedette.store.type.stream.entry.StreamCursor;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.PendingCursor;
import io.vedette.store.type.stream.group.StreamConsumer;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.Iterator;

/**
 * Hashes a stream's entries, IDs, groups, consumers and pending entries. It omits the times of
 * consumers and deliveries, and the idempotent producers, which depend on each copy's own clock.
 */
final class StreamHashSource implements ContentHash.Source {
  private final ContentHash hash;
  private final StreamCursor entries;
  private final Iterator<StreamGroup> groups;
  private final StreamValue stream;
  private StreamGroup group;
  private PendingCursor pending;

  /** The stream must not change anymore. */
  StreamHashSource(StreamValue stream, ContentHash hash) {
    this.stream = stream;
    this.hash = hash;
    this.entries = stream.range(StreamId.MIN, StreamId.MAX);
    this.groups = stream.groups().all().iterator();
  }

  @Override
  public boolean addSome() {
    if (entries.next()) {
      hash.addNumber(entries.ms()).addNumber(entries.seq());
      entries.forEachText(hash::addText);
    } else if (pending != null && !pending.isAtEnd()) {
      add(pending.id()).addNumber(pending.deliveries());
      add(group.numbered(pending.consumer()).name());
      pending.next();
    } else if (groups.hasNext()) {
      group = groups.next();
      add(group.name());
      add(group.lastDeliveredId).addNumber(group.entriesRead);
      group.consumers().stream().map(StreamConsumer::name).forEach(this::add);
      pending = group.pending.first();
    } else {
      add(stream.lastId());
      add(stream.maxDeletedId()).addNumber(stream.entriesAdded());
      return false;
    }
    return true;
  }

  private ContentHash add(StreamId id) {
    return hash.addNumber(id.ms()).addNumber(id.seq());
  }

  private void add(byte[] name) {
    hash.addText(name, 0, name.length);
  }
}
