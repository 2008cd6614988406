package io.vedette.cli.lostwrites;

/** How the current data relates to a lost write. Determines whether the write is replayed. */
public enum LostWriteStatus {
  /** Nothing: the write can be put back and replaces nothing. */
  GONE("gone"),
  /** A value from before: nobody has written there since. */
  OLDER("older"),
  /** Something that was written since, or was deleted again. */
  NEWER("newer"),
  /** Another value, older or newer. */
  DIFFERS("differs"),
  /** What the write would give it. */
  SAME("same"),
  /** A value that the write adds to, whatever it is. */
  ADDS("adds"),
  /** A value that does not tell. */
  UNSURE("unsure"),
  /** What it wrote would have expired since. */
  EXPIRED("expired"),
  /** A later one of the lost writes replaces what it wrote. */
  REPLACED("replaced"),
  /** It was played back before. */
  PLAYED("played"),
  /** It names no key, so it concerns all of them, or none. */
  KEYLESS("no key"),
  /** Nobody was asked. */
  UNKNOWN("-");

  private final String word;

  LostWriteStatus(String word) {
    this.word = word;
  }

  public String word() {
    return word;
  }

  /** Whether playing it back is wanted, if need be after a question. */
  boolean isPlayable() {
    return this == GONE || this == OLDER || this == ADDS || isContested();
  }

  /** Whether playing it back may replace something newer. */
  boolean isContested() {
    return this == NEWER || this == DIFFERS || this == UNSURE;
  }
}
