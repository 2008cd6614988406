package io.vedette.protocol.topology;

/**
 * A cluster's part in standby replication. It belongs to the topology, so a majority of the
 * sentinels decides each change.
 *
 * @param term counts the promotions that this cluster knows of
 * @param cutMs the time of the cut from which the primary of that term started; 0 in term 0
 * @param successorId the database ID of the standby that a switchover promotes; otherwise {@link
 *     Topology#NO_ID}
 */
public record SiteState(SiteRole role, long term, long cutMs, long successorId) {
  /** A cluster that was created as a primary and has never changed its role. */
  public static final SiteState INITIAL = new SiteState(SiteRole.PRIMARY, 0, 0, Topology.NO_ID);

  /** A cluster that was just created as a standby. */
  public static final SiteState NEW_STANDBY = new SiteState(SiteRole.SYNCING, 0, 0, Topology.NO_ID);

  /** Returns the site in its next role. */
  public SiteState in(SiteRole next) {
    return in(next, term, cutMs);
  }

  /** Returns the site in its next role and term. */
  public SiteState in(SiteRole next, long newTerm, long newCutMs) {
    return new SiteState(role.transitionTo(next), newTerm, newCutMs, Topology.NO_ID);
  }

  /** Returns the site at the next step of a switchover. */
  public SiteState switchingOver(SiteRole next, long standbyId) {
    return new SiteState(role.transitionTo(next), term, cutMs, standbyId);
  }
}
