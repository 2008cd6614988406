package io.vedette.store.type.stream;

import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.entry.StreamId;
import io.vedette.store.type.stream.group.StreamGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One command's deletions under a {@link ReferencePolicy}. Its effects are XACK, XDEL and XTRIM
 * without a policy, which every replica knows.
 */
public final class EntryRemoval {
  private static final int KEY = 1;

  private final StreamValue stream;
  private final ReferencePolicy policy;
  private final Map<StreamGroup, List<StreamId>> acknowledged = new LinkedHashMap<>();
  private final List<StreamId> deleted = new ArrayList<>();
  private long trimmed;

  public EntryRemoval(StreamValue stream, ReferencePolicy policy) {
    this.stream = stream;
    this.policy = policy;
  }

  /** Acknowledges an entry; returns whether it was pending in the group. */
  public boolean acknowledge(StreamGroup group, StreamId id) {
    boolean wasPending = group.acknowledge(id);
    if (wasPending) {
      acknowledged.computeIfAbsent(group, _ -> new ArrayList<>()).add(id);
    }
    return wasPending;
  }

  /** Applies the policy to the groups; returns whether the entry may be deleted. */
  public boolean release(StreamId id) {
    for (StreamGroup group : stream.groups().all()) {
      if (policy == ReferencePolicy.DELREF) {
        acknowledge(group, id);
      } else if (policy == ReferencePolicy.ACKED && group.needs(id)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Deletes an entry for which {@link #release} returned true. Returns false if it does not exist.
   */
  public boolean delete(StreamId id) {
    return stream.delete(id) && deleted.add(id);
  }

  /**
   * Trims an entry for which {@link #release} returned true. If an earlier entry remains, it counts
   * as deleted instead.
   */
  void trim(StreamId id) {
    if (id.equals(stream.firstId())) {
      stream.remove(id);
      trimmed++;
    } else {
      delete(id);
    }
  }

  /** Returns the number of trimmed and deleted entries. */
  public long removed() {
    return trimmed + deleted.size();
  }

  /** Whether any pending entry was acknowledged. */
  public boolean hasAcknowledged() {
    return !acknowledged.isEmpty();
  }

  /** Writes the acknowledgements, deletions and trims as the command's effects. */
  public void replicate(Execution x) {
    Effects effects = x.effects().together();
    acknowledged.forEach((group, ids) -> {
      effects.command(3 + ids.size()).arg("XACK").arg(x, KEY).arg(group.name());
      ids.forEach(id -> effects.arg(id.text()));
    });
    if (!deleted.isEmpty()) {
      effects.command(2 + deleted.size()).arg("XDEL").arg(x, KEY);
      deleted.forEach(id -> effects.arg(id.text()));
    }
    if (trimmed > 0) {
      effects.command(4).arg("XTRIM").arg(x, KEY).arg("MAXLEN").arg(stream.length());
    }
  }
}
