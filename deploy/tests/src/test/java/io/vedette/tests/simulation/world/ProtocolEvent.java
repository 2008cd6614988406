package io.vedette.tests.simulation.world;

import io.vedette.control.message.Accepted;
import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.Propose;
import io.vedette.control.message.RequestVote;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.Vote;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import java.util.Optional;

/**
 * A step of a protocol that the simulated network or a disk has seen.
 *
 * @param shard the shard of the sending copy; empty for a control message
 * @param message the message that is being sent; null if there is none, or if it is arriving
 */
public record ProtocolEvent(
    Kind kind, SimProcess sender, SimProcess receiver, String shard, Object message) {

  /** The steps at which faults can be aimed. */
  public enum Kind {
    VOTE_REQUEST,
    VOTE,
    FENCE,
    FENCE_ACK,
    PROPOSAL,
    ACCEPTANCE,
    TOPOLOGY,
    SLOT_CATCH_UP,
    RESYNC,
    INQUIRY,
    ABORT,
    PREPARE,
    PARTICIPANT_VOTE,
    COMMIT,
    COMMIT_ACK,
    REPLICA_ACK,
    CLIENT_ACK,
    FSYNC;

    /** Whether the step also occurs all the time in a healthy cluster under load. */
    public boolean isRoutine() {
      return compareTo(PREPARE) >= 0;
    }

    /** Classifies a control or transaction message; empty if it decides nothing. */
    public static Optional<Kind> of(Object message) {
      return Optional.ofNullable(
          switch (message) {
            case RequestVote _ -> VOTE_REQUEST;
            case Vote _ -> VOTE;
            case Fence _ -> FENCE;
            case FenceAck _ -> FENCE_ACK;
            case Propose _ -> PROPOSAL;
            case Accepted _ -> ACCEPTANCE;
            case TopologyUpdate _ -> TOPOLOGY;
            case CatchUp _, CaughtUp _ -> SLOT_CATCH_UP;
            case PeerMessage.Inquire _ -> INQUIRY;
            case PeerMessage.Abort _ -> ABORT;
            case PeerMessage.Request _ -> PREPARE;
            case PeerMessage.Voted _ -> PARTICIPANT_VOTE;
            case PeerMessage.Commit _ -> COMMIT;
            case PeerMessage.Acknowledged _ -> COMMIT_ACK;
            default -> null;
          });
    }
  }

  /** Creates an event without a message. */
  public ProtocolEvent(Kind kind, SimProcess sender, SimProcess receiver, String shard) {
    this(kind, sender, receiver, shard, null);
  }

  @Override
  public String toString() {
    return kind + " from " + sender.host() + " to " + receiver.host();
  }
}
