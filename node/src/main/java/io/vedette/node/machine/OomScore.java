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

  /** The words of the directive. */
  public enum Mode {
    NO,
    YES,
    RELATIVE,
    ABSOLUTE
  }

  private final Path file;

  /** What the process was started with; null until the score was changed. */
  private Integer inherited;

  /** The score of the process that the file is about: {@code /proc/self/oom_score_adj}. */
  public OomScore(Path file) {
    this.file = file;
  }

  /**
   * Sets the score.
   *
   * @param values of a master, of a replica, and of a child process, of which there is none
   * @throws IOException if the process may not, or the machine has no such score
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
