package io.vedette.control;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * Decides how a process joins the Akka cluster and when it must rejoin. Every process follows the
 * first sentinel in the configured order that is itself a member. Clusters that formed separately,
 * or that a long network partition has split, therefore merge again. Does no I/O; times are
 * milliseconds on one monotonic clock.
 */
final class JoinPlan {
  /** How long all sentinels are waited for before one of them begins a membership without. */
  static final int WAIT_TIMEOUT_MS = 10_000;

  /** So often in a row the first sentinel has to say that it does not count this process. */
  static final int DENIALS = 3;

  /** What a sentinel says when it is asked for the membership. */
  enum Word {
    /** Nothing: it is not there, or of an earlier release. */
    NOTHING,
    /** It is no member yet. */
    APART,
    /** It is a member, and counts this process. */
    COUNTED,
    /** It is a member, and does not. */
    NOT_COUNTED
  }

  /** What to do now. */
  sealed interface Step {
    /** Do nothing: the membership is in order, or another process has to act first. */
    record Wait() implements Step {}

    /** Join through this sentinel, or begin the membership if it is this process. */
    record Join(Endpoint through) implements Step {}

    /** Leave the current membership and join again. */
    record StartOver() implements Step {}
  }

  private final Endpoint self;
  private final List<Endpoint> sentinels;
  private final long sinceMs;
  private int denials;

  /**
   * @param sentinels all, in the order that is the same everywhere
   */
  JoinPlan(Endpoint self, List<Endpoint> sentinels, long nowMs) {
    this.self = self;
    this.sentinels = List.copyOf(sentinels);
    this.sinceMs = nowMs;
  }

  /**
   * Goes on.
   *
   * @param isMember whether this process is one
   * @param words of the sentinels, in their order; this process's own is not looked at
   */
  Step next(boolean isMember, List<Word> words, long nowMs) {
    Optional<Integer> leading = leading(isMember, words);
    if (isMember) {
      boolean isDenied = leading.isPresent() && words.get(leading.get()) == Word.NOT_COUNTED;
      denials = isDenied ? denials + 1 : 0;
      return denials >= DENIALS ? new Step.StartOver() : new Step.Wait();
    }
    if (leading.isPresent()) {
      return new Step.Join(sentinels.get(leading.get()));
    }
    boolean isComplete = true;
    for (int i = 0; i < words.size(); i++) {
      isComplete &= words.get(i) != Word.NOTHING || sentinels.get(i).equals(self);
    }
    return isFirstThere(words) && (isComplete || isOverdue(nowMs))
        ? new Step.Join(self)
        : new Step.Wait();
  }

  /**
   * Whether it has tried for so long that others may never answer: they are of earlier releases.
   */
  boolean isOverdue(long nowMs) {
    return nowMs - sinceMs >= WAIT_TIMEOUT_MS;
  }

  /** Whether it is this process, a member, that the others follow. */
  boolean isLeading(List<Word> words) {
    return sentinels.contains(self) && leading(true, words).isEmpty();
  }

  /** Which sentinel's membership counts; empty if there is none, or this process's own does. */
  private Optional<Integer> leading(boolean isMember, List<Word> words) {
    for (int i = 0; i < words.size(); i++) {
      if (sentinels.get(i).equals(self)) {
        if (isMember) {
          return Optional.empty();
        }
      } else if (words.get(i) == Word.COUNTED || words.get(i) == Word.NOT_COUNTED) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  private boolean isFirstThere(List<Word> words) {
    for (int i = 0; i < words.size(); i++) {
      if (sentinels.get(i).equals(self)) {
        return true;
      }
      if (words.get(i) != Word.NOTHING) {
        return false;
      }
    }
    return false;
  }
}
