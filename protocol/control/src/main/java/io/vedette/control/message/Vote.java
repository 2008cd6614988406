package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/**
 * A sentinel's reply to a candidate's {@link RequestVote}, sent after the decision is on disk.
 *
 * @param asked the epoch of the request
 * @param granted whether the sender gives the candidate its only vote in that epoch
 * @param epoch the sender's current epoch; higher than {@code asked} if the candidate is outdated
 * @param positions what the sender has seen of the shards without a master. The candidate may have
 *     restarted together with a copy, and could not recognize an older directory otherwise
 */
public record Vote(
    Endpoint from, long asked, boolean granted, long epoch, List<FsyncedPosition> positions)
    implements ToSentinel {
  public Vote {
    positions = List.copyOf(positions);
  }
}
