package io.vedette.cli.lostwrites;

/** How the current data relates to a lost write. Determines whether the write is replayed. */
public enum LostWriteStatus {
  /** The value is absent, so a replay overwrites nothing. */
  GONE("gone"),
  /** The current value predates the lost write. */
  OLDER("older"),
  /** The key has been written or deleted since the lost write. */
  NEWER("newer"),
  /** The current value differs, and may be older or newer. */
  DIFFERS("differs"),
  /** The current value equals the result of the write. */
  SAME("same"),
  /** The write adds to the current value instead of replacing it. */
  ADDS("adds"),
  /** The current value does not show whether the write is missing. */
  UNSURE("unsure"),
  /** The written value would have expired by now. */
  EXPIRED("expired"),
  /** A later lost write overwrites this one. */
  REPLACED("replaced"),
  /** The write has already been replayed. */
  PLAYED("played"),
  /** The cluster has repeated the write by itself, as a proxy does with a write in flight. */
  RESENT("resent"),
  /** The write names no key, so it affects all keys or none. */
  KEYLESS("no key"),
  /** The database was not queried. */
  UNKNOWN("-");

  private final String word;

  LostWriteStatus(String word) {
    this.word = word;
  }

  public String word() {
    return word;
  }

  /** Returns whether the write should be replayed, possibly after confirmation. */
  boolean isReplayable() {
    return this == GONE || this == OLDER || this == ADDS || isContested();
  }

  /** Returns whether a replay may overwrite newer data. */
  boolean isContested() {
    return this == NEWER || this == DIFFERS || this == UNSURE;
  }
}
