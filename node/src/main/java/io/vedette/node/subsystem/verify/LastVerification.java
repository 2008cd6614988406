package io.vedette.node.subsystem.verify;

import io.vedette.protocol.health.Verification.Outcome;
import java.util.Arrays;

/**
 * A shard's last conclusive check, which every copy keeps in a file, and from which the time of the
 * next check follows.
 *
 * @param atMs the Unix time at which it ended; 0 if there has been none
 */
record LastVerification(long atMs, Outcome outcome, String summary) {
  static final LastVerification NONE = new LastVerification(0, Outcome.INCOMPLETE, "");

  /** The time from the start of one shard's turn to the next shard's. */
  private static final long MAX_TURN_MS = 600_000;

  /** Returns {@link #NONE} for a damaged text, which only makes the next check due. */
  static LastVerification parse(String text) {
    String[] fields = text.strip().split(" ", 3);
    return Arrays.stream(Outcome.values())
        .filter(it -> fields.length == 3 && fields[1].equals(it.name()))
        .filter(_ -> fields[0].matches("\\d{1,18}"))
        .map(it -> new LastVerification(Long.parseLong(fields[0]), it, fields[2]))
        .findAny()
        .orElse(NONE);
  }

  String encode() {
    return atMs + " " + outcome + " " + summary.replaceAll("\\p{Cntrl}", " ");
  }

  /**
   * Returns whether a master should start a check now. One is due in each interval of Unix time.
   * The shards take turns by the clock, and start only in the first half of a turn.
   */
  boolean isDue(long nowMs, long intervalMs, int shardIndex, int shards) {
    long turnMs = Math.clamp(intervalMs / shards, 2, MAX_TURN_MS);
    return intervalMs > 0
        && nowMs / intervalMs != atMs / intervalMs
        && nowMs / (turnMs / 2) % (2L * shards) == 2L * shardIndex;
  }
}
