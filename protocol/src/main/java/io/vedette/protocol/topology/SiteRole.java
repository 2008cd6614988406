package io.vedette.protocol.topology;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.runtime.state.ProtocolState;
import java.util.Locale;

/**
 * The role of a cluster among the sites that share a backup destination.
 *
 * <pre>
 * PRIMARY --switchover requested--> DRAINING --no commit in flight--> HANDING_OVER
 * DRAINING --request withdrawn--> PRIMARY
 * HANDING_OVER --whole stream archived--> STANDBY
 * PRIMARY, DRAINING, HANDING_OVER --another site was promoted--> FENCED --rejoin--> SYNCING
 * STANDBY --snapshot or other slots needed--> SYNCING --all shards at a cut--> STANDBY
 * STANDBY, SYNCING --promotion--> PROMOTING --a majority has one cut--> PRIMARY
 * PROMOTING --shards not at one cut--> STANDBY, SYNCING
 * FENCED, HANDING_OVER --forced promotion--> PRIMARY
 * </pre>
 *
 * <p>Topologies store the ordinal, so a new constant goes last.
 */
public enum SiteRole implements ProtocolState<SiteRole> {
  PRIMARY(""),
  DRAINING("is switching over to its standby."),
  HANDING_OVER("is switching over to its standby."),
  FENCED("was replaced as the primary; use the promoted site, and run 'vedette standby rejoin'."),
  SYNCING("is a standby that is loading the archive."),
  STANDBY("is a standby: it accepts no writes."),
  PROMOTING("is a standby that is being promoted.");

  private final Refusal writeRefusal;

  SiteRole(String reason) {
    writeRefusal = reason.isEmpty() ? null : Refusal.of(ErrorCode.READONLY_SITE, reason);
  }

  /** Returns why a master refuses writes in this role; null if it accepts them. */
  public Refusal writeRefusal() {
    return writeRefusal;
  }

  /** Whether masters append to their own streams. Otherwise they only relay the archive. */
  public boolean ownsStreams() {
    return this == PRIMARY || this == DRAINING;
  }

  /** Whether the cluster writes backups and the archive. */
  public boolean isArchiving() {
    return ownsStreams() || this == HANDING_OVER;
  }

  /** Whether masters accept data from the archive. */
  public boolean isFollowing() {
    return this == SYNCING || this == STANDBY;
  }

  /** Returns the name in INFO, metrics and {@code status}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static SiteRole parse(String text) {
    return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  @Override
  public boolean canTransitionTo(SiteRole next) {
    return switch (this) {
      case PRIMARY -> next == DRAINING || next == FENCED;
      case DRAINING -> next == PRIMARY || next == HANDING_OVER || next == FENCED;
      case HANDING_OVER -> next == PRIMARY || next == STANDBY || next == FENCED;
      case FENCED -> next == PRIMARY || next == SYNCING;
      case SYNCING, STANDBY -> next.isFollowing() || next == PROMOTING;
      case PROMOTING -> next == PRIMARY || next.isFollowing();
    };
  }
}
