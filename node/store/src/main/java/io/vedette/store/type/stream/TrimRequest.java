package io.vedette.store.type.stream;

import io.vedette.store.command.Effects;
import io.vedette.store.type.stream.entry.StreamCursor;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.entry.StreamNode;
import java.util.ArrayList;
import java.util.List;

/**
 * The trim options of XADD and XTRIM.
 *
 * @param minId the lowest ID to keep; null to trim by length
 * @param maxLength the target length if {@code minId} is null
 * @param approximate whether to remove only whole nodes
 * @param limit the maximum number of entries to remove; 0 for no limit
 * @param thresholdArgument the argument index of the threshold
 */
public record TrimRequest(
    StreamId minId, long maxLength, boolean approximate, long limit, int thresholdArgument) {

  /** Trims the stream; returns the number of removed entries. */
  public long apply(StreamValue stream) {
    long trimmed = removeEntries(stream);
    if (trimmed > 0) {
      stream.findFirstId();
    }
    return trimmed;
  }

  /** Trims entry by entry, for a policy that depends on the consumer groups. */
  public long apply(StreamValue stream, EntryRemoval removal) {
    int index = 0;
    while (index < stream.nodes().size()) {
      StreamNode node = stream.nodes().get(index);
      if (limit > 0 && removal.removed() + node.entries() > limit) {
        break;
      }
      boolean isWhole = isWhole(stream, node);
      int nodes = stream.nodes().size();
      for (StreamId id : idsOf(stream, node)) {
        boolean shouldTrim = minId == null ? stream.length() > maxLength : id.compareTo(minId) < 0;
        if (shouldTrim && removal.release(id)) {
          removal.trim(id);
        }
      }
      if (!isWhole) {
        break;
      }
      index += stream.nodes().size() == nodes ? 1 : 0;
    }
    return removal.removed();
  }

  private static List<StreamId> idsOf(StreamValue stream, StreamNode node) {
    List<StreamId> ids = new ArrayList<>();
    StreamCursor entries = stream.range(new StreamId(node.ms, node.seq), node.lastId());
    while (entries.next()) {
      ids.add(entries.id());
    }
    return ids;
  }

  private long removeEntries(StreamValue stream) {
    long trimmed = 0;
    while (stream.nodes().size() > 0) {
      if (minId == null && stream.length() <= maxLength) {
        return trimmed;
      }
      StreamNode first = stream.nodes().get(0);
      if (limit > 0 && trimmed + first.entries() > limit) {
        return trimmed;
      }
      if (!isWhole(stream, first)) {
        return approximate ? trimmed : trimmed + stream.trimFirstNode(minId, maxLength);
      }
      trimmed += stream.removeFirstNode();
    }
    return trimmed;
  }

  /** Whether the whole node can be removed. */
  private boolean isWhole(StreamValue stream, StreamNode node) {
    return minId == null
        ? stream.length() - node.entries() >= maxLength
        : node.lastId().compareTo(minId) < 0;
  }

  /**
   * Whether an argument is rewritten for replication. An approximate trim becomes exact, so that
   * its result does not depend on the node layout.
   */
  public boolean rewrites(int argument) {
    return approximate && (argument == thresholdArgument || argument == thresholdArgument - 1);
  }

  /** Appends a rewritten argument. Call it after the stream is trimmed. */
  public void rewrite(Effects effects, int argument, StreamValue stream) {
    if (argument < thresholdArgument) {
      effects.arg("=");
    } else if (minId == null) {
      effects.arg(stream.length());
    } else {
      effects.arg((stream.length() == 0 ? StreamId.MAX : stream.firstId()).text());
    }
  }
}
