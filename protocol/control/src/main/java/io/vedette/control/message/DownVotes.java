package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Map;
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
 * @param zone the sender's {@code availability-zone}; empty if not set
 * @param external the address at which clients reach the API through a port mapping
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
    String zone,
    Standing standing,
    ExternalAddress external)
    implements ToSentinel {
  /**
   * What the other sentinels need to know to change their group, and to advertise the same proxy.
   *
   * @param databaseId that of the sender's committed topology
   * @param requestsToJoin whether the sender is not a voter, and is ready to become one
   * @param settings the database-wide values of the sender's configuration, by directive
   * @param configured the sentinels in the sender's configuration
   * @param accepted the newest topology version that the sender has accepted
   * @param readyLevel the highest feature level that all processes support, as far as the sender
   *     knows
   * @param proxyVote the client address of the proxy that the sender wants to advertise; empty if
   *     it abstains
   */
  public record Standing(
      long databaseId,
      boolean requestsToJoin,
      Map<String, Integer> settings,
      List<Endpoint> configured,
      TopologyVersion accepted,
      ProcessRelease release,
      FeatureLevel readyLevel,
      Optional<Endpoint> proxyVote) {}

  public DownVotes {
    down = List.copyOf(down);
  }

  /** Returns the address of the sender's API that Sentinel clients receive. */
  public Endpoint announcedApi() {
    return external.ofClientPort(api);
  }

  /** Returns the newest topology version that the sender is known to have accepted. */
  public TopologyVersion accepted() {
    return standing.accepted.isNewerThan(committed) ? standing.accepted : committed;
  }
}
