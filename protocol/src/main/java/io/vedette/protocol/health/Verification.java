package io.vedette.protocol.health;

import io.vedette.runtime.json.Document;
import java.util.List;

/**
 * The result of comparing a shard's copies and reading their append-only files. The lists of copies
 * hold node names.
 *
 * @param keys the master's number of keys at {@code offset}
 * @param agreeing the largest group of equal copies; the master's group in a tie
 * @param differingKeys some of the keys that differ, as escaped text
 * @param summary the result as a sentence, without key names
 */
public record Verification(
    String shard,
    Outcome outcome,
    String master,
    long offset,
    long keys,
    List<String> agreeing,
    List<String> differing,
    List<String> notCompared,
    List<String> damagedAofs,
    List<String> differingKeys,
    String summary)
    implements Document {
  /** The most serious finding. Later constants are more serious. */
  public enum Outcome {
    OK,
    INCOMPLETE,
    DAMAGED_AOF,
    DIFFERENT;

    public boolean isFault() {
      return this == DAMAGED_AOF || this == DIFFERENT;
    }
  }

  /** Returns the result of a check that has compared nothing. */
  public static Verification impossible(String shard, String reason) {
    List<String> none = List.of();
    String summary = "could not compare: " + reason;
    return new Verification(
        shard, Outcome.INCOMPLETE, "", 0, 0, none, none, none, none, none, summary);
  }

  /** Whether the check has compared all copies, or has found a difference without all of them. */
  public boolean isConclusive() {
    return outcome == Outcome.DIFFERENT || outcome != Outcome.INCOMPLETE && notCompared.isEmpty();
  }
}
