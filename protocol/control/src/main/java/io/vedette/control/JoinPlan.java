package io.vedette.control;

import io.vedette.protocol.topology.Endpoint;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a process joins the Akka cluster and when it must rejoin. Every process follows the
 * first sentinel in the configured order that is itself a member. Clusters that formed separately,
 * or that a long network partition has split, therefore merge again. Does no I/O; times are
 * milliseconds on one monotonic clock.
 */
final class JoinPlan {
  /** How long a sentinel waits for all others to answer before it forms a cluster without them. */
  static final int WAIT_TIMEOUT_MS = 10_000;

  /** A member rejoins after the leading sentinel has excluded it this many times in a row. */
  static final int MAX_DENIALS = 3;

  /** A sentinel's answer to the question whether its membership includes this process. */
  enum Answer {
    NO_ANSWER(""),
    /** The sentinel is not a member itself. */
    NOT_JOINED("apart"),
    INCLUDED("counted"),
    EXCLUDED("not_counted");

    final String wireText;

    Answer(String wireText) {
      this.wireText = wireText;
    }

    static Answer parse(String wireText) {
      return Arrays.stream(values())
          .filter(answer -> answer.wireText.equals(wireText))
          .findFirst()
          .orElse(NO_ANSWER);
    }
  }

  /** What to do now. */
  sealed interface Step {
    /** Do nothing: the membership is in order, or another process has to act first. */
    record Wait() implements Step {}

    /** Join through this sentinel, or begin the membership if it is this process. */
    record Join(Endpoint through) implements Step {}

    /** Leave the current membership and join again. */
    record Rejoin() implements Step {}
  }

  private final Endpoint self;
  private final List<Endpoint> sentinels;
  private final long sinceMs;
  private int denials;
  private boolean hasUnreachable;

  /**
   * @param sentinels all sentinels, in the same order in every process
   */
  JoinPlan(Endpoint self, List<Endpoint> sentinels, long nowMs) {
    this.self = self;
    this.sentinels = List.copyOf(sentinels);
    this.sinceMs = nowMs;
  }

  /**
   * Returns the next step.
   *
   * @param answers one for each sentinel, in order; the entry for this process is ignored
   */
  Step next(boolean isMember, List<Answer> answers, long nowMs) {
    Optional<Integer> leading = leading(isMember, answers);
    if (isMember) {
      boolean isDenied =
          leading.isPresent()
              ? answers.get(leading.get()) == Answer.EXCLUDED
              : hasUnreachable
                  && Collections.frequency(answers, Answer.EXCLUDED)
                      > Collections.frequency(answers, Answer.INCLUDED);
      denials = isDenied ? denials + 1 : 0;
      return denials >= MAX_DENIALS ? new Step.Rejoin() : new Step.Wait();
    }
    if (leading.isPresent()) {
      return new Step.Join(sentinels.get(leading.get()));
    }
    boolean isComplete = true;
    for (int i = 0; i < answers.size(); i++) {
      isComplete &= answers.get(i) != Answer.NO_ANSWER || sentinels.get(i).equals(self);
    }
    return isFirstRunning(answers) && (isComplete || isOverdue(nowMs))
        ? new Step.Join(self)
        : new Step.Wait();
  }

  /**
   * Records whether this member sees unreachable members. If the leading sentinel does, and most
   * running sentinels exclude it, they have removed it during a partition. It still counts them as
   * members, but they will not rejoin it, so it must rejoin them.
   */
  void setHasUnreachable(boolean value) {
    hasUnreachable = value;
  }

  /** Returns whether the last answers excluded this member. */
  boolean isDenied() {
    return denials > 0;
  }

  /** Returns whether the time to wait for all sentinels has passed. */
  boolean isOverdue(long nowMs) {
    return nowMs - sinceMs >= WAIT_TIMEOUT_MS;
  }

  /** Returns whether the other processes follow this one, which must be a member. */
  boolean isLeading(List<Answer> answers) {
    return sentinels.contains(self) && leading(true, answers).isEmpty();
  }

  /** Returns the index of the sentinel to follow; empty if there is none or it is this process. */
  private Optional<Integer> leading(boolean isMember, List<Answer> answers) {
    for (int i = 0; i < answers.size(); i++) {
      if (sentinels.get(i).equals(self)) {
        if (isMember) {
          return Optional.empty();
        }
      } else if (answers.get(i) == Answer.INCLUDED || answers.get(i) == Answer.EXCLUDED) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  private boolean isFirstRunning(List<Answer> answers) {
    for (int i = 0; i < answers.size(); i++) {
      if (sentinels.get(i).equals(self)) {
        return true;
      }
      if (answers.get(i) != Answer.NO_ANSWER) {
        return false;
      }
    }
    return false;
  }
}
