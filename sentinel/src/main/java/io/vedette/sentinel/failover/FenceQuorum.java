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
    /** The new master can be selected now. */
    READY,
    /** Selection is safe, but a copy with more data may still reply soon. */
    ENOUGH,
    /** Selection is not safe yet. */
    TOO_FEW
  }

  private FenceQuorum() {}

  /**
   * @param copies the total number of copies of the shard
   * @param expected the number of copies that have replied, or were asked and are not known to be
   *     down
   * @param dead the number of copies whose process is known to be dead and whose data is lost
   * @param asleep the number of copies whose process is known to be dead but that have data on disk
   * @param patient whether the remaining copies have been missing so long that they may be lost
   *     permanently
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

  /** Returns whether the copy holds data from a master, kept in memory or loaded from files. */
  private static boolean remembers(ReplicationProgress progress) {
    return progress.intact() || progress.dataEpoch() > 0;
  }
}
