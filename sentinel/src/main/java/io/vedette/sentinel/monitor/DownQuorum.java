package io.vedette.sentinel.monitor;

import io.vedette.protocol.topology.Shard;
import io.vedette.sentinel.consensus.Electorate;
import io.vedette.sentinel.effect.Outbox;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether a master is objectively down (ODOWN): this sentinel considers it down, and a
 * quorum, including this sentinel, has recently agreed. The decision applies to one appointment of
 * the master and is reset by a new epoch.
 */
public final class DownQuorum {
  private record Verdict(long epoch, long sinceMs) {}

  private final Electorate electorate;
  private final Map<String, Verdict> verdicts = new HashMap<>();

  DownQuorum(Electorate electorate) {
    this.electorate = electorate;
  }

  /** Returns how many sentinels, including this one, consider the master down. */
  static int agreeing(Shard shard, boolean ownVote, Collection<PeerObservation> peers, long nowMs) {
    int count = ownVote ? 1 : 0;
    for (PeerObservation peer : peers) {
      count += peer.reportsDown(shard, shard.master(), nowMs) ? 1 : 0;
    }
    return count;
  }

  void assess(
      Shard shard, boolean ownVote, Collection<PeerObservation> peers, long nowMs, Outbox out) {
    int agreeing = ownVote ? agreeing(shard, true, peers, nowMs) : 0;
    boolean down = ownVote && agreeing >= electorate.quorum();
    boolean was = isDown(shard);
    if (down && !was) {
      verdicts.put(shard.name(), new Verdict(shard.epoch(), nowMs));
      out.emit(
          "+odown", MemberNames.master(shard) + " #quorum " + agreeing + "/" + electorate.quorum());
    } else if (!down && was) {
      verdicts.remove(shard.name());
      out.emit("-odown", MemberNames.master(shard));
    }
  }

  public boolean isDown(Shard shard) {
    return sinceMs(shard) >= 0;
  }

  /** Returns when the shard's current master became objectively down, or -1 if it is not. */
  public long sinceMs(Shard shard) {
    Verdict verdict = verdicts.get(shard.name());
    return verdict == null || verdict.epoch != shard.epoch() ? -1 : verdict.sinceMs;
  }
}
