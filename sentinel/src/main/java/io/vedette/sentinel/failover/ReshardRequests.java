package io.vedette.sentinel.failover;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.retry.Backoff;
import io.vedette.sentinel.monitor.JournalLatency;
import io.vedette.sentinel.placement.Resharding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the resharding request that this sentinel received, and decides which slot migrations may
 * transfer ownership now. A failed transfer is retried with exponential backoff, because each
 * attempt pauses writes.
 */
public final class ReshardRequests {
  /** The lifetime of a request, which is much longer than an election. */
  private static final int REQUEST_MS = 10_000;

  private static final Backoff BACKOFF = new Backoff(1_000, 30_000);

  private static final int NOTHING = -2;

  /** Marks a cancellation. Higher values are a shard count or {@link Resharding#SAME}. */
  private static final int CANCEL = -1;

  /** The source of a request. A drill does not turn on automatic rebalancing. */
  public enum Origin {
    OPERATOR,
    DRILL,
    REBALANCER
  }

  private record Pause(int failures, long untilMs) {
    static final Pause NONE = new Pause(0, 0);
  }

  /** A cached resharding plan, which is expensive to compute for many shards. */
  private record Begun(Topology base, long epoch, Topology next) {}

  private final Resharding resharding;
  private final PlacementChanges placementChanges;
  private final JournalLatency journalLatency;
  private final Map<TopologyVersion, Pause> pauses = new HashMap<>();
  private int wanted = NOTHING;
  private long wantedUntilMs;
  private Origin origin = Origin.OPERATOR;
  private Begun begun;
  private List<TopologyVersion> canceledMoves = List.of();

  ReshardRequests(
      Resharding resharding, PlacementChanges placementChanges, JournalLatency journalLatency) {
    this.resharding = resharding;
    this.placementChanges = placementChanges;
    this.journalLatency = journalLatency;
  }

  /** Requests new placement rules. Returns the error reply; empty if the request is accepted. */
  Optional<Refusal> requestPlacement(Topology committed, KeyPlacement placement, long nowMs) {
    return wanted > CANCEL && !placement.equals(committed.placement())
        ? Optional.of(Refusal.tryAgain("a reshard is about to begin"))
        : placementChanges.request(committed, placement, nowMs);
  }

  /**
   * Requests a new shard count, or rebalancing with {@link Resharding#SAME}.
   *
   * @return empty if the request is accepted
   */
  public Optional<Refusal> request(Topology committed, int shards, Origin origin, long nowMs) {
    if (placementChanges.isRequested()) {
      return Optional.of(Refusal.tryAgain("the placement rules are changing"));
    }
    Optional<Refusal> refusal = resharding.refusal(committed, shards, nowMs);
    if (refusal.isEmpty()) {
      this.origin = origin;
      request(shards, nowMs);
    }
    return refusal;
  }

  private void request(int shards, long nowMs) {
    wanted = shards;
    begun = null;
    wantedUntilMs = journalLatency.requestClockMs(nowMs) + REQUEST_MS;
  }

  /** Requests that the reshard with these migrations be canceled, unless it has ended. */
  public void requestCancel(Topology committed, List<TopologyVersion> moves, long nowMs) {
    if (hasAny(committed, moves)) {
      canceledMoves = moves;
      request(CANCEL, nowMs);
    }
  }

  /** Returns the migrations whose cancellation is not yet in the topology. */
  public List<TopologyVersion> pendingCancel() {
    return wanted == CANCEL ? canceledMoves : List.of();
  }

  private static boolean hasAny(Topology topology, List<TopologyVersion> moves) {
    return topology.moves().stream().anyMatch(move -> moves.contains(move.since()));
  }

  /** Whether this sentinel holds a request that is not yet in the topology. */
  public boolean isRequested() {
    return wanted != NOTHING || placementChanges.isRequested();
  }

  /** Returns why the last request changes the shards or their slots. */
  String cause() {
    return switch (origin) {
      case OPERATOR -> "an operator requested a reshard";
      case DRILL -> "a drill requested a reshard";
      case REBALANCER -> "rebalancing of slots";
    };
  }

  boolean checkDue(Topology committed, long nowMs) {
    placementChanges.expire(committed, nowMs);
    Topology next = next(committed, 0, nowMs);
    boolean isDue = next != committed && !next.equals(committed);
    if (!isDue || journalLatency.requestClockMs(nowMs) >= wantedUntilMs) {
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
        .filter(move -> pauses.getOrDefault(move.since(), Pause.NONE).untilMs <= nowMs)
        .toList();
  }

  /** Returns how many ownership transfers of this migration have timed out under this sentinel. */
  int failures(SlotMove move) {
    return pauses.getOrDefault(move.since(), Pause.NONE).failures;
  }

  /** Backs off after an ownership transfer has timed out. */
  void onMoveFailed(SlotMove move, long nowMs) {
    int failures = pauses.getOrDefault(move.since(), Pause.NONE).failures + 1;
    pauses.put(move.since(), new Pause(failures, nowMs + BACKOFF.delayMs(failures)));
  }

  /** Applies the next resharding step to the topology that is about to be proposed. */
  Topology next(Topology base, long epoch, long nowMs) {
    if (base.site().role() != SiteRole.PRIMARY) {
      return base;
    }
    Optional<Topology> withNewRules = placementChanges.next(base);
    if (withNewRules.isPresent()) {
      return withNewRules.get();
    }
    Topology asked =
        switch (wanted) {
          case NOTHING -> base;
          case CANCEL -> hasAny(base, canceledMoves) ? resharding.cancel(base) : base;
          default -> base.moves().isEmpty() ? begin(base, epoch, nowMs) : base;
        };
    return resharding.advance(asked);
  }

  private Topology begin(Topology base, long epoch, long nowMs) {
    if (begun == null || begun.base != base || begun.epoch != epoch) {
      Topology next = resharding.begin(base, wanted, epoch, nowMs);
      if (!next.moves().isEmpty()) {
        boolean isHeld = origin == Origin.DRILL && !base.allowsRebalancing();
        next = next.withSentinels(next.sentinels().withRebalancingHeld(isHeld));
      }
      begun = new Begun(base, epoch, next);
    }
    return begun.next;
  }

  /** Returns the names of the removed shards, which own no slots. */
  static List<String> gone(Topology before, Topology after) {
    return before.shards().stream()
        .map(Shard::name)
        .filter(name -> after.shard(name).isEmpty())
        .toList();
  }

  /** Clears a resharding request once a committed topology contains migrations. */
  void committed(Topology topology) {
    if (wanted > CANCEL && !topology.moves().isEmpty()) {
      wanted = NOTHING;
    }
  }
}
