package io.vedette.protocol.topology;

import io.vedette.protocol.slot.KeyPlacement;
import java.util.List;

/**
 * A compare-and-set of a cluster's {@link SiteState}, and of a standby's slots and placement. Every
 * shard gets a new epoch with it, so masters reject the commands of a sentinel that has missed the
 * change.
 *
 * @param base the topology on which the decision rests
 * @param slots the slots of each shard, which also gives the number of shards
 * @param placement maps the keys to those slots
 * @param hidesOtherSlots whether the shards may have keys of slots that they do not own
 */
public record SiteChange(
    Topology base,
    SiteState site,
    List<SlotSet> slots,
    KeyPlacement placement,
    boolean hidesOtherSlots) {
  public SiteChange {
    slots = List.copyOf(slots);
  }

  /** Returns a change that keeps the slots. Like every change, it abandons slot migrations. */
  public static SiteChange of(Topology base, SiteState site) {
    return new SiteChange(base, site, base.slots(), base.placement(), false);
  }

  /**
   * Returns {@link SentinelGroup#isLayoutPending} after this change. A standby takes a cut's layout
   * before its data. A promotion changes the layout only to that of the data.
   */
  public boolean isLayoutPending() {
    boolean wasPending = base.sentinels().isLayoutPending();
    boolean keepsLayout = slots.equals(base.slots()) && placement.equals(base.placement());
    return switch (site.role()) {
      case SYNCING -> wasPending || !keepsLayout;
      case PROMOTING -> wasPending && keepsLayout;
      default -> false;
    };
  }

  /** Whether the site, the placement and all masters are still those that the decision has seen. */
  public boolean appliesTo(Topology current) {
    return current.site().equals(base.site())
        && current.placement().equals(base.placement())
        && current.epochs().equals(base.epochs());
  }
}
