package io.vedette.control.message;

import java.util.Locale;

/** The state of a shard copy's disk. */
public enum DiskHealth {
  OK,
  /** An operation was slow or failed recently, so the copy is a poor choice for a handover. */
  SLOW,
  /** An operation hangs, or the last one failed. */
  FAILED;

  /** Returns the name as INFO and the Sentinel API show it. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
