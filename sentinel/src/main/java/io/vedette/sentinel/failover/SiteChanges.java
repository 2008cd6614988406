package io.vedette.sentinel.failover;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.JournalLatency;
import io.vedette.sentinel.placement.Resharding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Holds the {@link SiteChange} that this sentinel is to propose, and applies it to a topology. */
public final class SiteChanges {
  /** The requester repeats a change for as long as it wants it. */
  private static final int REQUEST_MS = 3_000;

  private final Resharding resharding;
  private final JournalLatency journalLatency;
  private Optional<SiteChange> requested = Optional.empty();
  private long requestedUntilMs;

  SiteChanges(Resharding resharding, JournalLatency journalLatency) {
    this.resharding = resharding;
    this.journalLatency = journalLatency;
  }

  public void request(SiteChange change, long nowMs) {
    requested = Optional.of(change);
    requestedUntilMs = journalLatency.requestClockMs(nowMs) + REQUEST_MS;
  }

  boolean isRequested() {
    return requested.isPresent();
  }

  /** Drops a request that is done, outdated or too old. */
  void expire(Topology committed, long nowMs) {
    requested =
        requested.filter(change ->
            change.appliesTo(committed) && journalLatency.requestClockMs(nowMs) < requestedUntilMs);
  }

  /**
   * Returns the topology after the requested change, with every master reappointed in the epoch.
   * Returns empty if the change no longer applies, or if a new shard finds no node.
   */
  Optional<Topology> next(Topology base, long epoch, long nowMs) {
    SiteChange change = requested.filter(it -> it.appliesTo(base)).orElse(null);
    if (change == null) {
      return Optional.empty();
    }
    List<Shard> placed =
        resharding.withNewShards(base, change.slots().size(), epoch, nowMs).shards();
    if (placed.size() < change.slots().size()) {
      requested = Optional.empty();
      return Optional.empty();
    }
    // A standby can skip the primary's time with one shard. Equal slots then hold other keys.
    boolean regroupsKeys = !change.placement().equals(base.placement()) && base.shards().size() > 1;
    List<Shard> shards = new ArrayList<>();
    for (SlotSet slots : change.slots()) {
      Shard shard = placed.get(shards.size());
      boolean gainsKeys = regroupsKeys || !slots.without(shard.slots()).isEmpty();
      shards.add(
          shard
              .withMaster(shard.master(), shard.masterIncarnation(), epoch)
              .withSlots(slots)
              .withSlotsEpoch(gainsKeys ? epoch : shard.slotsEpoch()));
    }
    Topology next =
        base.with(List.of())
            .withShards(shards)
            .withSite(change.site())
            .withSentinels(base.sentinels().withLayoutPending(change.isLayoutPending()))
            .withPlacement(change.placement());
    boolean hasMoved = change.hidesOtherSlots() || base.isMigrating();
    boolean isHandover =
        hasMoved && (!base.hasMoved() || regroupsKeys || !next.slots().equals(base.slots()));
    return Optional.of(isHandover ? next.afterHandover() : next);
  }
}
