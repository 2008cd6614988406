package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import java.util.List;

/**
 * Asks a sentinel to accept a new topology. The leader sends it to every other sentinel; the epoch
 * of the topology's version is the leader's epoch.
 *
 * @param released the shards whose former master has acknowledged a fence in this epoch, so that a
 *     lease promised to that master does not block the proposal
 */
public record Propose(
    Endpoint from, Topology topology, List<String> released, ProposedChanges changes)
    implements ToSentinel {
  public Propose {
    released = List.copyOf(released);
  }

  /** Creates a proposal that does not describe its changes. */
  public Propose(Endpoint from, Topology topology, List<String> released) {
    this(from, topology, released, new ProposedChanges(List.of(), List.of()));
  }
}
