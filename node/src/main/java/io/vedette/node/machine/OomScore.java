package io.vedette.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Redis's {@code oom-score-adj}: tells Linux which processes to kill first when memory is short.
 * Not safe for concurrent use.
 */
public final class OomScore {
  private static final int MAX_SCORE = 1000;

  /** The values of {@code oom-score-adj}. */
  public enum Mode {
    NO,
    YES,
    RELATIVE,
    ABSOLUTE
  }

  private final Path file;

  /** The score at process start; null until it is first changed. */
  private Integer inherited;

  /**
   * @param file the kernel's score file, normally {@code /proc/self/oom_score_adj}
   */
  public OomScore(Path file) {
    this.file = file;
  }

  /**
   * Sets the score.
   *
   * @param values the scores for a master, a replica and a child process (unused)
   * @throws IOException if permission is denied or the system has no OOM score
   */
  public void adjust(Mode mode, List<Integer> values, boolean isReplica) throws IOException {
    if (mode == Mode.NO && inherited == null) {
      return;
    }
    if (inherited == null) {
      inherited = Integer.valueOf(Files.readString(file).strip());
    }
    int value = values.get(isReplica ? 1 : 0);
    int score =
        switch (mode) {
          case NO -> inherited;
          case YES, RELATIVE -> inherited + value;
          case ABSOLUTE -> value;
        };
    Files.writeString(file, Integer.toString(Math.clamp(score, -MAX_SCORE, MAX_SCORE)));
  }
}
