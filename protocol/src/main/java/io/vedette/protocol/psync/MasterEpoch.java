package io.vedette.protocol.psync;

import java.util.Optional;

/**
 * A Vedette master's reply to {@link Replconf.KnownEpoch}: {@code +EPOCH epoch since reached}.
 *
 * <p>After a partial resync a replica may be far behind. Its data belongs to the master's epoch
 * only once it has reached {@code since}. Before that, it must not rank above a copy that stayed in
 * the previous epoch and has more data. Only at {@code reached} does it again have everything that
 * it may have acknowledged before a restart.
 *
 * @param epoch the epoch in which the master was appointed; 0 if no sentinel appointed it
 * @param sinceBytes the replication offset at which the master's writes in this epoch begin
 * @param reachedBytes the master's replication offset at the time of the reply
 */
public record MasterEpoch(long epoch, long sinceBytes, long reachedBytes) {
  /** The placeholder for a master that was not asked for its epoch. */
  public static final MasterEpoch NONE = new MasterEpoch(0, 0, 0);

  /** The reply prefix of a master that supports epochs. */
  public static final String PREFIX = "+EPOCH ";

  private static final int NUMBERS = 3;

  /** Returns the reply without CRLF. */
  public String line() {
    return PREFIX + epoch + ' ' + sinceBytes + ' ' + reachedBytes;
  }

  /** Reads a line that begins with {@link #PREFIX}; empty if it is malformed. */
  public static Optional<MasterEpoch> parse(String line) {
    String[] words = line.substring(PREFIX.length()).split(" ", -1);
    if (words.length != NUMBERS) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new MasterEpoch(
              Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2])));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
