package io.vedette.sentinel.failover;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.placement.Resharding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the resharding request that this sentinel received, and decides which slot migrations may
 * transfer ownership now. A failed transfer is retried with exponential backoff, because each
 * attempt pauses writes.
 */
public final class ReshardRequests {
  /** How long a request is good for: a leader is elected long before. */
  private static final int REQUEST_MS = 10_000;

  private static final int FIRST_PAUSE_MS = 1_000;
  private static final int LONGEST_PAUSE_MS = 30_000;

  private static final int NOTHING = -2;

  /** Every number above asks for shards, see {@link Resharding#SAME}. */
  private static final int CANCEL = -1;

  private record Pause(long lengthMs, long untilMs) {}

  /** What was worked out for a topology: it takes long where there are many shards. */
  private record Begun(Topology base, long epoch, Topology next) {}

  private final Resharding resharding;
  private final Map<TopologyVersion, Pause> pauses = new HashMap<>();
  private int wanted = NOTHING;
  private long wantedUntilMs;
  private Begun begun;

  ReshardRequests(Resharding resharding) {
    this.resharding = resharding;
  }

  /** The database shall have so many shards, or {@link Resharding#SAME}. */
  public void request(int shards, long nowMs) {
    wanted = shards;
    begun = null;
    wantedUntilMs = nowMs + REQUEST_MS;
  }

  /** Nothing more shall move. */
  public void requestCancel(long nowMs) {
    request(CANCEL, nowMs);
  }

  /** Whether this sentinel was asked, and not a topology. */
  public boolean isRequested() {
    return wanted != NOTHING;
  }

  boolean isDue(Topology committed, long nowMs) {
    Topology next = next(committed, 0, nowMs);
    boolean isDue = next != committed && !next.equals(committed);
    if (!isDue || nowMs >= wantedUntilMs) {
      wanted = NOTHING;
    }
    return isDue;
  }

  List<SlotMove> ready(Topology committed, long nowMs) {
    if (committed.moves().isEmpty()) {
      pauses.clear();
      return List.of();
    }
    return resharding.ready(committed).stream()
        .filter(move -> pauses.getOrDefault(move.since(), new Pause(0, 0)).untilMs <= nowMs)
        .toList();
  }

  /** The slots could not change hands in time. */
  void onMoveFailed(SlotMove move, long nowMs) {
    pauses.merge(
        move.since(),
        new Pause(FIRST_PAUSE_MS, nowMs + FIRST_PAUSE_MS),
        (before, first) -> {
          long lengthMs = Math.min(LONGEST_PAUSE_MS, before.lengthMs * 2);
          return new Pause(lengthMs, nowMs + lengthMs);
        });
  }

  /** The next topology, on top of what is to be proposed anyway. */
  Topology next(Topology base, long epoch, long nowMs) {
    Topology asked =
        switch (wanted) {
          case NOTHING -> base;
          case CANCEL -> resharding.cancel(base);
          default -> base.moves().isEmpty() ? begin(base, epoch, nowMs) : base;
        };
    return resharding.advance(asked);
  }

  private Topology begin(Topology base, long epoch, long nowMs) {
    if (begun == null || begun.base != base || begun.epoch != epoch) {
      begun = new Begun(base, epoch, resharding.begin(base, wanted, epoch, nowMs));
    }
    return begun.next;
  }

  /** Shards of the first that the second lacks: they own nothing, and may go. */
  static List<String> gone(Topology before, Topology after) {
    return before.shards().stream()
        .map(Shard::name)
        .filter(name -> after.shard(name).isEmpty())
        .toList();
  }

  /** A topology is committed, which may have in it what was asked for. */
  void committed(Topology topology) {
    if (wanted > CANCEL && !topology.moves().isEmpty()) {
      wanted = NOTHING;
    }
  }
}
