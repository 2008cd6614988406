package io.vedette.protocol.topology;

/**
 * A cluster's part in standby replication. It belongs to the topology, so a majority of the
 * sentinels decides each change.
 *
 * @param term counts the promotions that this cluster knows of
 * @param cutMs the time of the cut from which the primary of that term started; 0 in term 0
 * @param peerId the database ID of the primary that this site follows or has replaced, or of the
 *     standby in its last switchover; {@link Topology#NO_ID} if it is unknown. It identifies that
 *     site after the loss of the destination.
 */
public record SiteState(SiteRole role, long term, long cutMs, long peerId) {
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
    return new SiteState(role.transitionTo(next), newTerm, newCutMs, peerId);
  }

  /** Returns the site at the next step of a switchover. */
  public SiteState switchingOver(SiteRole next, long standbyId) {
    return new SiteState(role.transitionTo(next), term, cutMs, standbyId);
  }

  /** Returns this standby as the follower of a primary. */
  public SiteState following(long primaryId, long newTerm, long newCutMs) {
    return new SiteState(role, newTerm, newCutMs, primaryId);
  }
}
