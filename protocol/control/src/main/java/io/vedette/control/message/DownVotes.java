package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;

/**
 * The heartbeat between sentinels, with the complete list of shard copies that the sender considers
 * subjectively down. Sent to every other sentinel about twice a second and on every change.
 *
 * @param api the address of the sender's Sentinel API
 * @param id the sender's id, 40 hex digits
 * @param epoch the sender's current epoch
 * @param committed the newest topology version that the sender knows to be committed; a receiver
 *     with a newer one replies with {@link TopologyUpdate}
 * @param votedFor the control address of the candidate that the sender last voted for
 * @param votedEpoch the epoch of that vote; 0 before the first vote
 * @param zone the sender's {@code availability-zone}, which may be the empty string; absent if the
 *     sender's release does not know zones
 * @param knowsVoters false if the sender's release would drop the voters from a topology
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
    Optional<String> zone,
    boolean knowsVoters)
    implements ToSentinel {
  public DownVotes {
    down = List.copyOf(down);
  }
}
