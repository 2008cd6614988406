package io.vedette.sentinel.monitor;

import io.vedette.control.message.DownVote;
import io.vedette.control.message.DownVotes;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** This sentinel's view of another sentinel. */
public final class PeerObservation {
  /** Down votes expire after this time, which covers about three heartbeats. */
  static final int FRESH_MS = 1_500;

  private final Endpoint control;
  private Optional<DownVotes> last = Optional.empty();
  private Map<String, List<DownVote>> votesByShard = Map.of();
  private long lastSeenMs = Long.MIN_VALUE / 2;
  private long lastSeenAwakeMs;
  private boolean areVotesStale;
  private boolean down;

  PeerObservation(Endpoint control) {
    this.control = control;
  }

  public Endpoint control() {
    return control;
  }

  public Optional<DownVotes> last() {
    return last;
  }

  public long lastSeenMs() {
    return lastSeenMs;
  }

  void onDownVotes(DownVotes downVotes, long awakeMs, long nowMs) {
    last = Optional.of(downVotes);
    votesByShard = downVotes.down().stream().collect(Collectors.groupingBy(DownVote::shard));
    areVotesStale = false;
    lastSeenMs = nowMs;
    lastSeenAwakeMs = awakeMs;
  }

  /**
   * Discards votes that were not repeated during the tilt that has just ended. They were queued
   * while this process was paused, so they are older than their time of arrival suggests.
   */
  public void onTiltEnded(long nowMs) {
    areVotesStale = nowMs - lastSeenMs > FRESH_MS / 2;
  }

  public boolean isFresh(long nowMs) {
    return nowMs - lastSeenMs < FRESH_MS;
  }

  /** Whether this peer has recently reported the node's copy as down in the shard's epoch. */
  public boolean reportsDown(Shard shard, String node, long nowMs) {

    if (last.isEmpty() || areVotesStale || !isFresh(nowMs)) {
      return false;
    }
    for (DownVote vote : votesByShard.getOrDefault(shard.name(), List.of())) {
      if (vote.node().equals(node) && vote.epoch() == shard.epoch()) {
        return true;
      }
    }
    return false;
  }

  /** Reevaluates whether the peer itself is down, and returns whether that changed. */
  boolean updateDownState(int downAfterMs, long awakeMs) {
    boolean silent = awakeMs - lastSeenAwakeMs >= Math.max(downAfterMs, FRESH_MS);
    if (last.isEmpty() || silent == down) {
      return false;
    }
    down = silent;
    return true;
  }

  public boolean isDown() {
    return down;
  }
}
