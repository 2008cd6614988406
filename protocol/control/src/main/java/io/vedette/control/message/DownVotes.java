package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;

/**
 * Sentinel to every other sentinel, at once on change and every 500 ms: its hello, and the complete
 * list of the copies it finds subjectively down.
 *
 * @param api where it speaks the Sentinel API
 * @param id its id, 40 hex digits
 * @param epoch its current epoch
 * @param committed version of the newest topology it knows to be committed; whoever knows a newer
 *     one answers with {@link TopologyUpdate}
 * @param votedFor control address of the candidate it voted for last
 * @param votedEpoch the epoch of that vote; 0 before the first
 * @param movesSlots whether it knows how slots move from shard to shard; earlier releases do not
 */
public record DownVotes(
    Endpoint from,
    String database,
    String name,
    String id,
    long incarnation,
    long pid,
    Endpoint api,
    long epoch,
    TopologyVersion committed,
    Optional<Endpoint> votedFor,
    long votedEpoch,
    List<DownVote> down,
    boolean movesSlots)
    implements ToSentinel {
  public DownVotes {
    down = List.copyOf(down);
  }

  public DownVotes withMovesSlots(boolean now) {
    return new DownVotes(
        from,
        database,
        name,
        id,
        incarnation,
        pid,
        api,
        epoch,
        committed,
        votedFor,
        votedEpoch,
        down,
        now);
  }
}
