package io.vedette.control.message;


/** The state of a shard copy's disk. */
public enum DiskHealth {
  OK,
  /** An operation was slow or failed recently, so the copy is a poor choice for a handover. */
  SLOW,
  /** An operation hangs, or the last one failed. */
  FAILED
}
