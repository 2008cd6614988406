package io.vedette.protocol.aof;

/**
 * One file listed in an AOF manifest.
 *
 * @param name the file name within the manifest's directory, never a path; one char per byte
 * @param sequence the sequence number, which increases with each file of the same type
 */
public record AofFile(String name, long sequence, Kind kind) {
  /** The file type, with its letter in the manifest. */
  public enum Kind {
    /** The RDB snapshot on which the incremental files are replayed. */
    BASE('b'),
    /** Part of the replication stream. */
    INCREMENT('i'),
    /** Replaced, to be deleted. */
    HISTORY('h');

    private final char letter;

    Kind(char letter) {
      this.letter = letter;
    }

    public char letter() {
      return letter;
    }
  }

  /** Returns this file marked as replaced, so that it is no longer loaded. */
  AofFile asHistory() {
    return new AofFile(name, sequence, Kind.HISTORY);
  }
}
