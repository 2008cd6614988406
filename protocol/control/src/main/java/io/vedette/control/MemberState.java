package io.vedette.control;

import java.util.Locale;

/** The state of a process in the cluster membership. */
public enum MemberState {
  JOINING,
  MEMBER,
  /** A member that does not answer the membership's heartbeats. */
  UNREACHABLE,
  LEAVING,
  /** Announced its shutdown. */
  LEFT,
  /** Was removed without having announced a shutdown. The process may still be running. */
  MISSING;

  /** Returns whether the process is no longer part of the membership. */
  public boolean isRemoved() {
    return this == LEFT || this == MISSING;
  }

  /** Returns the value of the {@code membership} field in status reports. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
