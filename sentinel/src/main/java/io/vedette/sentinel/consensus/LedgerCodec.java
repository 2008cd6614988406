package io.vedette.sentinel.consensus;

import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.TopologyCodec;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyAccepted;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyCommitted;
import io.vedette.sentinel.consensus.LedgerEvent.VoteCast;
import java.util.Arrays;
import java.util.Optional;

/** Serializes ledger events and snapshots as a version byte, a type byte and the fields. */
public final class LedgerCodec {
  private static final int VERSION = 1;
  private static final int VOTE_CAST = 1;
  private static final int TOPOLOGY_ACCEPTED = 2;
  private static final int TOPOLOGY_COMMITTED = 3;
  private static final int STATE = 4;

  private LedgerCodec() {}

  public static byte[] encode(LedgerEvent event) {
    return switch (event) {
      case VoteCast(var epoch, var candidate) -> {
        WireWriter out = start(VOTE_CAST);
        out.writeLong(epoch);
        TopologyCodec.write(out, candidate);
        yield out.toByteArray();
      }
      case TopologyAccepted(var topology) -> {
        WireWriter out = start(TOPOLOGY_ACCEPTED);
        TopologyCodec.write(out, topology);
        writeAdditions(out, topology);
        yield out.toByteArray();
      }
      case TopologyCommitted(var topology) -> {
        WireWriter out = start(TOPOLOGY_COMMITTED);
        TopologyCodec.write(out, topology);
        writeAdditions(out, topology);
        yield out.toByteArray();
      }
    };
  }

  public static byte[] encode(LedgerState state) {
    WireWriter out = start(STATE);
    out.writeLong(state.votedEpoch());
    out.writeBoolean(state.votedFor().isPresent());
    state.votedFor().ifPresent(candidate -> TopologyCodec.write(out, candidate));
    TopologyCodec.write(out, state.accepted());
    TopologyCodec.write(out, state.committed());
    writeAdditions(out, state.accepted(), state.committed());
    return out.toByteArray();
  }

  /**
   * @throws MalformedMessageException if the event is malformed or its version is unsupported
   */
  public static LedgerEvent decodeEvent(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    checkVersion(in);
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
   * @throws MalformedMessageException if the state is malformed or its version is unsupported
   */
  public static LedgerState decodeState(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    checkVersion(in);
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
   * Writes the fields that later releases added. Trailing defaults are omitted, because earlier
   * releases reject a record with extra bytes.
   */
  private static void writeAdditions(WireWriter out, Topology... topologies) {
    boolean hasVoters = Arrays.stream(topologies).anyMatch(TopologyCodec::hasVoters);
    if (hasVoters || Arrays.stream(topologies).anyMatch(Topology::hasZones)) {
      Arrays.stream(topologies).forEach(topology -> TopologyCodec.writeZones(out, topology));
    }
    if (hasVoters) {
      Arrays.stream(topologies).forEach(topology -> TopologyCodec.writeVoters(out, topology));
      Arrays.stream(topologies).forEach(topology -> TopologyCodec.writeSentinels(out, topology));
      Arrays.stream(topologies).forEach(topology -> TopologyCodec.writeHandovers(out, topology));
      // Only a cluster that has had another role writes journals that need this release.
      if (Arrays.stream(topologies).anyMatch(it -> !it.site().equals(SiteState.INITIAL))) {
        Arrays.stream(topologies).forEach(topology -> TopologyCodec.writeSite(out, topology));
      }
    }
  }

  private static Topology readTopology(WireReader in) {
    return TopologyCodec.readAdditions(in, TopologyCodec.readTopology(in));
  }

  private static WireWriter start(int type) {
    WireWriter out = new WireWriter();
    out.writeByte(VERSION);
    out.writeByte(type);
    return out;
  }

  private static void checkVersion(WireReader in) {
    int version = in.readByte();
    if (version != VERSION) {
      throw new MalformedMessageException(
          "unsupported ledger record version "
              + version
              + "; this sentinel uses version "
              + VERSION);
    }
  }
}
