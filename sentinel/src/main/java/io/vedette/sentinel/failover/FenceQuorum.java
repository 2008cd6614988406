package io.vedette.sentinel.failover;

import io.vedette.control.message.FenceAck;
import io.vedette.control.message.ReplicationProgress;
import java.util.Collection;

/**
 * Decides whether enough shard copies are fenced to select a new master safely.
 *
 * <p>A copy is intact if it has not lost its in-memory data. Half of the copies, rounded up,
 * overlap with every majority. If that many fenced copies are intact, they hold every write that a
 * majority acknowledged.
 *
 * <p>A restarted copy that loaded its files still holds everything that it reported as fsynced. If
 * half of the copies are intact or reloaded, they hold every write that a majority fsynced. This
 * guarantee is weaker, so it suffices only once half of the copies are known to have lost their
 * memory. Until then the leader waits, because an unreachable intact copy may be the last holder of
 * an acknowledged write. If no copy is intact, the leader also waits for the remaining copies,
 * because one of them may hold more than it fsynced. A restarted copy without files holds nothing.
 */
final class FenceQuorum {
  enum Answer {
    /** Choose now. */
    READY,
    /** Enough, but more copies may answer soon, and one of them may hold more. */
    ENOUGH,
    /** Not enough yet. */
    TOO_FEW
  }

  private FenceQuorum() {}

  /**
   * @param copies of the shard, in all
   * @param expected copies asked that are not known to be down
   * @param dead copies whose process is gone for certain, and with it all that they held
   * @param asleep copies whose process is gone for certain, but who left files
   * @param patient the wait for the remaining copies has been long; they may be lost for good
   */
  static Answer judge(
      Collection<FenceAck> answers,
      int copies,
      int expected,
      int dead,
      int asleep,
      boolean patient) {
    int half = (copies + 1) / 2;
    int intact = (int) answers.stream().filter(s -> s.progress().intact()).count();
    int remembering = (int) answers.stream().filter(s -> remembers(s.progress())).count();
    int forgetful = answers.size() - remembering + dead;
    int restarted = answers.size() - intact + dead + asleep;
    if (answers.size() < half) {
      return Answer.TOO_FEW;
    }
    if (remembering + forgetful >= copies) {
      return Answer.READY;
    }
    if (intact >= half) {
      return answers.size() >= expected ? Answer.READY : Answer.ENOUGH;
    }
    if (remembering >= half && restarted >= half) {
      if (intact > 0) {
        return Answer.ENOUGH;
      }
      return patient ? Answer.READY : Answer.TOO_FEW;
    }
    return patient && forgetful >= half && asleep == 0 ? Answer.READY : Answer.TOO_FEW;
  }

  /** Whether it holds data of some master: its memory reaches back, or it read its files. */
  private static boolean remembers(ReplicationProgress progress) {
    return progress.intact() || progress.dataEpoch() > 0;
  }
}
