package io.vedette.protocol.aof;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file listed in an AOF manifest.
 *
 * @param name the file name within the manifest's directory, never a path; one char per byte
 * @param sequence the sequence number, which increases with each file of the same type
 */
public record AofFile(String name, long sequence, Kind kind) {
  /** The prefix of a file's name until the file is complete. */
  public static final String TEMPORARY = "temp-";

  /**
   * The empty file in an AOF's directory which states that the AOF has every acknowledged write.
   */
  public static final String FSYNC_PROMISE = "fsync-promise";

  private static final Pattern NUMBERED =
      Pattern.compile("(.+)\\.([1-9]\\d{0,17})\\.(base|incr)\\.(rdb|aof)");
  private static final Pattern NAMED_TEMPORARY =
      Pattern.compile(TEMPORARY + "(.+)\\.(manifest|\\d+\\.base\\..*)");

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

  /** Returns the file of the named AOF that has this name; empty for any other name. */
  public static Optional<AofFile> parse(String name, String aofName) {
    Matcher parts = NUMBERED.matcher(name);
    if (!parts.matches() || !parts.group(1).equals(aofName)) {
      return Optional.empty();
    }
    Kind kind = parts.group(3).equals("base") ? Kind.BASE : Kind.INCREMENT;
    return Optional.of(new AofFile(name, Long.parseLong(parts.group(2)), kind));
  }

  /** Whether a file is temporary, and does not belong to another AOF in the same directory. */
  public static boolean isTemporary(String name, String aofName) {
    Matcher named = NAMED_TEMPORARY.matcher(name);
    return named.matches() ? named.group(1).equals(aofName) : name.startsWith(TEMPORARY);
  }

  /** Returns this file marked as replaced, so that it is no longer loaded. */
  AofFile asHistory() {
    return new AofFile(name, sequence, Kind.HISTORY);
  }
}
