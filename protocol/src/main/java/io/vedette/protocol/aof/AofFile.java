package io.vedette.protocol.aof;

/**
 * One file listed in an AOF manifest.
 *
 * @param name the file name within the manifest's directory, never a path; one char per byte
 * @param sequence the sequence number, which increases with each file of the same type
 */
public record AofFile(String name, long sequence, Kind kind) {
  /** What a file is for; the letter is the manifest's. */
  public enum Kind {
    /** What the increments start from, an RDB. */
    BASE('b'),
    /** Part of the replication stream. */
    INCREMENT('i'),
    /** Replaced, to be deleted. */
    HISTORY('h');

    private final char letter;

    Kind(char letter) {
      this.letter = letter;
    }

    /** The manifest's letter. */
    public char letter() {
      return letter;
    }
  }

  /** The same file, which nothing is loaded from any more. */
  AofFile asHistory() {
    return new AofFile(name, sequence, Kind.HISTORY);
  }
}
