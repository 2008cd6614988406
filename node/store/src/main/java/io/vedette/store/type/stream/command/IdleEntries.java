package io.vedette.store.type.stream.command;

import io.vedette.store.type.stream.StreamValue;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.PendingCursor;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the pending entries that {@code XREADGROUP ... CLAIM} takes over. */
final class IdleEntries {
  /**
   * The search stops at this many candidates, or at COUNT if that is larger. The entries that have
   * been idle longest are chosen from them.
   */
  private static final int MIN_CANDIDATES = 1_000;

  record Pending(StreamId id, long timeMs, long deliveries) {}

  private IdleEntries() {}

  /**
   * Returns the existing entries that were last delivered at or before a time, longest idle first.
   *
   * @param count the most entries to return; 0 for all
   */
  static List<Pending> find(StreamValue stream, StreamGroup group, long untilMs, long count) {
    if (group.earliestDeliveryMs > untilMs) {
      return List.of();
    }
    long wanted = count == 0 ? Long.MAX_VALUE : count;
    List<Pending> idle = new ArrayList<>();
    long earliestMs = Long.MAX_VALUE;
    PendingCursor at = group.pending.first();
    for (; !at.isAtEnd() && idle.size() < Math.max(wanted, MIN_CANDIDATES); at.next()) {
      if (at.timeMs() <= untilMs) {
        if (stream.find(at.id()) == null) {
          continue;
        }
        idle.add(new Pending(at.id(), at.timeMs(), at.deliveries()));
      }
      earliestMs = Math.min(earliestMs, at.timeMs());
    }
    if (at.isAtEnd()) {
      group.earliestDeliveryMs = earliestMs;
    }
    idle.sort(Comparator.comparingLong(Pending::timeMs));
    return idle.subList(0, (int) Math.min(wanted, idle.size()));
  }
}
