package io.vedette.control;

import java.util.Locale;

/**
 * What the membership knows of the process at a control address.
 *
 * @param uid of its incarnation
 * @param release of the program that it runs
 * @param sinceMs from when on it has been in that state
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
