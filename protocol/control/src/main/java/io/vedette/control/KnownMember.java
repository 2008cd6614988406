package io.vedette.control;

import java.util.Locale;

/**
 * The membership state of the process at one control address.
 *
 * @param uid identifies the incarnation of the process
 * @param release the release that the process runs
 * @param sinceMs when the process entered this state
 */
public record KnownMember(long uid, String name, String release, State state, long sinceMs) {
  /** Where it stands. */
  public enum State {
    JOINING,
    MEMBER,
    /** A member that does not answer some of the others. */
    UNREACHABLE,
    LEAVING,
    /** It said so before it ended. */
    LEFT,
    /** It is gone, and had not said so. */
    MISSING;

    /** For users. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  KnownMember is(State now, long nowMs) {
    return now == state ? this : new KnownMember(uid, name, release, now, nowMs);
  }
}
