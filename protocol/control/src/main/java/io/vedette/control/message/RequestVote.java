package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;

/**
 * A candidate's request to be elected leader of an epoch, as in Raft. Sent to every other sentinel.
 *
 * @param accepted the version of the candidate's accepted topology; a voter with a newer one
 *     refuses
 * @param shards the shards whose masters are to be replaced; a voter that has promised a lease to
 *     one of these masters refuses until the promise expires. Empty for changes that replace no
 *     live master
 */
public record RequestVote(Endpoint from, long epoch, TopologyVersion accepted, List<String> shards)
    implements ToSentinel {
  public RequestVote {
    shards = List.copyOf(shards);
  }
}
