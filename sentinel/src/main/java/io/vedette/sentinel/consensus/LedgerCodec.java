package io.vedette.sentinel.consensus;

import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.TopologyCodec;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyAccepted;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyCommitted;
import io.vedette.sentinel.consensus.LedgerEvent.VoteCast;
import java.util.List;
import java.util.Optional;

/**
 * Serializes ledger events and snapshots as the feature level that a reader must support, a type
 * byte and the fields. Only a committed topology requires its level: a raise that was only accepted
 * can still be dropped, and must not prevent a rollback.
 */
public final class LedgerCodec {
  private static final int VOTE_CAST = 1;
  private static final int TOPOLOGY_ACCEPTED = 2;
  private static final int TOPOLOGY_COMMITTED = 3;
  private static final int STATE = 4;

  private LedgerCodec() {}

  public static byte[] encode(LedgerEvent event) {
    return switch (event) {
      case VoteCast(var epoch, var candidate) -> {
        WireWriter out = start(FeatureLevel.FIRST, VOTE_CAST);
        out.writeLong(epoch);
        TopologyCodec.write(out, candidate);
        yield out.toByteArray();
      }
      case TopologyAccepted(var topology) -> {
        WireWriter out = start(FeatureLevel.FIRST, TOPOLOGY_ACCEPTED);
        TopologyCodec.write(out, topology);
        TopologyCodec.writeAdditions(out, topology);
        yield out.toByteArray();
      }
      case TopologyCommitted(var topology) -> {
        WireWriter out = start(topology.featureLevel(), TOPOLOGY_COMMITTED);
        TopologyCodec.write(out, topology);
        TopologyCodec.writeAdditions(out, topology);
        yield out.toByteArray();
      }
    };
  }

  public static byte[] encode(LedgerState state) {
    WireWriter out = start(state.committed().featureLevel(), STATE);
    out.writeLong(state.votedEpoch());
    out.writeBoolean(state.votedFor().isPresent());
    state.votedFor().ifPresent(candidate -> TopologyCodec.write(out, candidate));
    TopologyCodec.write(out, state.accepted());
    TopologyCodec.write(out, state.committed());
    writeAdditions(out, List.of(state.accepted(), state.committed()));
    return out.toByteArray();
  }

  /**
   * @throws MalformedMessageException if the event is malformed or needs a higher feature level
   */
  public static LedgerEvent decodeEvent(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    MessageCodec.readRequiredLevel(in, "journal");
    int type = in.readByte();
    try {
      LedgerEvent event =
          switch (type) {
            case VOTE_CAST -> new VoteCast(in.readLong(), TopologyCodec.readEndpoint(in));
            case TOPOLOGY_ACCEPTED -> new TopologyAccepted(readTopology(in));
            case TOPOLOGY_COMMITTED -> new TopologyCommitted(readTopology(in));
            default -> throw new MalformedMessageException("ledger event of unknown type " + type);
          };
      in.expectEnd();
      return event;
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("malformed ledger event of type " + type + ": " + e, e);
    }
  }

  /**
   * @throws MalformedMessageException if the state is malformed or needs a higher feature level
   */
  public static LedgerState decodeState(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    MessageCodec.readRequiredLevel(in, "journal");
    int type = in.readByte();
    if (type != STATE) {
      throw new MalformedMessageException("ledger state of unknown type " + type);
    }
    try {
      long votedEpoch = in.readLong();
      Optional<Endpoint> votedFor =
          in.readBoolean() ? Optional.of(TopologyCodec.readEndpoint(in)) : Optional.empty();
      Topology accepted = TopologyCodec.readTopology(in);
      Topology committed = TopologyCodec.readTopology(in);
      accepted = TopologyCodec.readZones(in, accepted);
      committed = TopologyCodec.readZones(in, committed);
      accepted = TopologyCodec.readVoters(in, accepted);
      committed = TopologyCodec.readVoters(in, committed);
      accepted = TopologyCodec.readSentinels(in, accepted);
      committed = TopologyCodec.readSentinels(in, committed);
      accepted = TopologyCodec.readHandovers(in, accepted);
      committed = TopologyCodec.readHandovers(in, committed);
      LedgerState state =
          new LedgerState(
              votedEpoch,
              votedFor,
              TopologyCodec.readSite(in, accepted),
              TopologyCodec.readSite(in, committed));

      in.expectEnd();
      return state;
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("malformed ledger state: " + e, e);
    }
  }

  /**
   * Writes each group of fields for both topologies, so that an old snapshot is a prefix of this
   * format.
   */
  private static void writeAdditions(WireWriter out, List<Topology> topologies) {
    topologies.forEach(topology -> TopologyCodec.writeZones(out, topology));
    topologies.forEach(topology -> TopologyCodec.writeVoters(out, topology));
    topologies.forEach(topology -> TopologyCodec.writeSentinels(out, topology));
    topologies.forEach(topology -> TopologyCodec.writeHandovers(out, topology));
    topologies.forEach(topology -> TopologyCodec.writeSite(out, topology));
  }

  private static Topology readTopology(WireReader in) {
    return TopologyCodec.readAdditions(in, TopologyCodec.readTopology(in));
  }

  private static WireWriter start(FeatureLevel required, int type) {
    WireWriter out = new WireWriter();
    out.writeByte(required.number());
    out.writeByte(type);
    return out;
  }
}
