package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.Release;
import java.util.List;
import java.util.Optional;

/**
 * Encodes and decodes control messages. The format is the {@link FeatureLevel} that a reader must
 * support, a type byte, and then the record's fields in order. A topology requires its own level,
 * so a process that is too old never gets one, and takes no role.
 *
 * <p>Readers ignore trailing fields, so a release may append fields at any level. A change that
 * older readers would misread needs a new level.
 */
public final class MessageCodec {

  private static final int ANNOUNCE = 1;
  private static final int HEALTH_CHECK = 2;
  private static final int HEALTH_REPORT = 3;
  private static final int FENCE = 4;
  private static final int FENCE_ACK = 5;
  private static final int DOWN_VOTES = 6;
  private static final int REQUEST_VOTE = 7;
  private static final int VOTE = 8;
  private static final int PROPOSE = 9;
  private static final int ACCEPTED = 10;
  private static final int TOPOLOGY_UPDATE = 11;
  private static final int CATCH_UP = 12;
  private static final int CAUGHT_UP = 13;
  private static final int PUBLISHED = 14;
  private static final int CLUSTER_STATUS = 15;
  private static final int HEARTBEAT = 16;
  private static final int HEARTBEAT_REPLY = 17;
  private static final int CANCEL_MIGRATIONS = 18;
  private static final int OVERDUE_SCRIPT = 19;
  private static final int FILES_DAMAGED = 20;
  private static final int LEASE_REQUEST = 21;
  private static final int LEASE_GRANT = 22;
  private static final int VERIFY_REPORT = 23;

  private MessageCodec() {}

  public static byte[] encode(ControlMessage message) {
    WireWriter out = new WireWriter();
    out.writeByte(requiredLevel(message).number());
    switch (message) {
      case Announce m -> MemberMessages.write(start(out, ANNOUNCE, m), m);
      case Heartbeat m -> Heartbeat.write(start(out, HEARTBEAT, m), m);
      case HeartbeatReply m -> HeartbeatReply.write(start(out, HEARTBEAT_REPLY, m), m);
      case HealthCheck m -> MemberMessages.write(start(out, HEALTH_CHECK, m), m);
      case HealthReport m -> MemberMessages.write(start(out, HEALTH_REPORT, m), m);
      case Fence m -> MemberMessages.write(start(out, FENCE, m), m);
      case FenceAck m -> MemberMessages.write(start(out, FENCE_ACK, m), m);
      case DownVotes m -> writeDownVotes(start(out, DOWN_VOTES, m), m);
      case RequestVote m -> {
        start(out, REQUEST_VOTE, m).writeLong(m.epoch());
        TopologyCodec.write(out, m.accepted());
        out.writeList(m.shards(), WireWriter::writeString);
      }
      case Vote m -> {
        start(out, VOTE, m).writeLong(m.asked());
        out.writeBoolean(m.granted());
        out.writeLong(m.epoch());
        out.writeList(m.positions(), FsyncedPosition::write);
      }
      case Propose m -> {
        TopologyCodec.write(start(out, PROPOSE, m), m.topology());
        out.writeList(m.released(), WireWriter::writeString);
        TopologyCodec.writeAdditions(out, m.topology());
        m.changes().write(out);
      }
      case Accepted m -> {
        TopologyCodec.write(start(out, ACCEPTED, m), m.version());
        out.writeBoolean(m.granted());
        out.writeLong(m.epoch());
      }
      case TopologyUpdate m -> {
        TopologyCodec.write(start(out, TOPOLOGY_UPDATE, m), m.topology());
        TopologyCodec.writeAdditions(out, m.topology());
      }
      case CancelMigrations m ->
          start(out, CANCEL_MIGRATIONS, m).writeList(m.moves(), TopologyCodec::write);
      case CatchUp m -> MemberMessages.write(start(out, CATCH_UP, m), m);
      case CaughtUp m -> MemberMessages.write(start(out, CAUGHT_UP, m), m);
      case Published m -> MemberMessages.write(start(out, PUBLISHED, m), m);
      case OverdueScript m -> {
        start(out, OVERDUE_SCRIPT, m).writeString(m.shard());
        out.writeString(m.node());
        out.writeString(m.script());
      }
      case FilesDamaged m -> {
        start(out, FILES_DAMAGED, m).writeString(m.shard());
        out.writeString(m.node());
      }
      case ClusterStatus m -> ClusterStatus.write(start(out, CLUSTER_STATUS, m), m);
      case LeaseRequest m -> LeaseRequest.write(start(out, LEASE_REQUEST, m), m);
      case VerifyReport m -> VerifyReport.write(start(out, VERIFY_REPORT, m), m);
      case LeaseGrant m -> LeaseGrant.write(start(out, LEASE_GRANT, m), m);
    }
    return out.toByteArray();
  }

  private static FeatureLevel requiredLevel(ControlMessage message) {
    return switch (message) {
      case Propose m -> m.topology().featureLevel();
      case TopologyUpdate m -> m.topology().featureLevel();
      default -> FeatureLevel.FIRST;
    };
  }

  private static WireWriter start(WireWriter out, int type, ControlMessage message) {
    out.writeByte(type);
    TopologyCodec.write(out, message.from());
    return out;
  }

  /**
   * @throws MalformedMessageException when the bytes need a higher feature level or are of no known
   *     type, or do not begin with a well-formed message
   */
  public static ControlMessage decode(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    readRequiredLevel(in, "control message");
    int type = in.readByte();
    try {
      return decodeBody(type, TopologyCodec.readEndpoint(in), in);
    } catch (MalformedMessageException e) {
      if (in.hasMore() || type != ANNOUNCE && type != DOWN_VOTES) {
        throw e;
      }
      throw new MalformedMessageException(
          "the sender's release is too old to run in one cluster with this one; see docs/UPGRADING.md",
          e);
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException(
          "malformed control message of type " + type + ": " + e, e);
    }
  }

  private static ControlMessage decodeBody(int type, Endpoint from, WireReader in) {
    return switch (type) {
      case ANNOUNCE -> MemberMessages.readAnnounce(from, in);
      case HEARTBEAT -> Heartbeat.read(from, in);
      case HEARTBEAT_REPLY -> HeartbeatReply.read(from, in);
      case HEALTH_CHECK -> MemberMessages.readHealthCheck(from, in);
      case HEALTH_REPORT -> MemberMessages.readHealthReport(from, in);
      case FENCE -> MemberMessages.readFence(from, in);
      case FENCE_ACK -> MemberMessages.readFenceAck(from, in);
      case DOWN_VOTES -> readDownVotes(from, in);
      case REQUEST_VOTE ->
          new RequestVote(
              from,
              in.readLong(),
              TopologyCodec.readVersion(in),
              in.readList(WireReader::readString));
      case VOTE ->
          new Vote(
              from,
              in.readLong(),
              in.readBoolean(),
              in.readLong(),
              in.readList(FsyncedPosition::read));
      case PROPOSE -> {
        Topology topology = TopologyCodec.readTopology(in);
        List<String> released = in.readList(WireReader::readString);
        yield new Propose(
            from, TopologyCodec.readAdditions(in, topology), released, ProposedChanges.read(in));
      }
      case ACCEPTED ->
          new Accepted(from, TopologyCodec.readVersion(in), in.readBoolean(), in.readLong());
      case TOPOLOGY_UPDATE ->
          new TopologyUpdate(from, TopologyCodec.readAdditions(in, TopologyCodec.readTopology(in)));
      case CANCEL_MIGRATIONS -> new CancelMigrations(from, in.readList(TopologyCodec::readVersion));
      case CATCH_UP -> MemberMessages.readCatchUp(from, in);
      case CAUGHT_UP -> MemberMessages.readCaughtUp(from, in);
      case PUBLISHED -> MemberMessages.readPublished(from, in);
      case OVERDUE_SCRIPT ->
          new OverdueScript(from, in.readString(), in.readString(), in.readString());
      case FILES_DAMAGED -> new FilesDamaged(from, in.readString(), in.readString());
      case CLUSTER_STATUS -> ClusterStatus.read(from, in);
      case LEASE_REQUEST -> LeaseRequest.read(from, in);
      case VERIFY_REPORT -> VerifyReport.read(from, in);
      case LEASE_GRANT -> LeaseGrant.read(from, in);
      default -> throw new MalformedMessageException("control message of unknown type " + type);
    };
  }

  private static void writeDownVotes(WireWriter out, DownVotes m) {
    out.writeString(m.database());
    out.writeString(m.name());
    out.writeString(m.id());
    out.writeFixedLong(m.incarnation());
    out.writeLong(m.pid());
    TopologyCodec.write(out, m.api());
    out.writeLong(m.epoch());
    TopologyCodec.write(out, m.committed());
    writeOptional(out, m.votedFor());
    out.writeLong(m.votedEpoch());
    writeDownVoteList(out, m.down());
    writeCapability(out);
    out.writeString(m.zone());
    writeCapability(out);
    out.writeFixedLong(m.standing().databaseId());
    out.writeBoolean(m.standing().requestsToJoin());
    TopologyCodec.writeSettings(out, m.standing().settings());
    out.writeList(m.standing().configured(), TopologyCodec::write);
    TopologyCodec.write(out, m.standing().accepted());
    m.standing().release().write(out);
    out.writeLong(m.standing().readyLevel().number());
    writeOptional(out, m.standing().proxyVote());
    m.external().write(out);
  }

  /** Writes a flag that is always set. It only keeps the positions of the later fields. */
  static void writeCapability(WireWriter out) {
    out.writeBoolean(true);
  }

  static void skipCapability(WireReader in) {
    in.readBoolean();
  }

  static void writeDownVoteList(WireWriter out, List<DownVote> down) {
    out.writeList(
        down,
        (o, opinion) -> {
          o.writeString(opinion.shard());
          o.writeString(opinion.node());
          o.writeLong(opinion.epoch());
          o.writeBoolean(opinion.dead());
        });
  }

  static List<DownVote> readDownVoteList(WireReader in) {
    return in.readList(
        i -> new DownVote(i.readString(), i.readString(), i.readLong(), i.readBoolean()));
  }

  private static DownVotes readDownVotes(Endpoint from, WireReader in) {
    String database = in.readString();
    String name = in.readString();
    String id = in.readString();
    long incarnation = in.readFixedLong();
    long pid = in.readLong();
    Endpoint api = TopologyCodec.readEndpoint(in);
    long epoch = in.readLong();
    TopologyVersion committed = TopologyCodec.readVersion(in);
    Optional<Endpoint> votedFor = readOptional(in);
    long votedEpoch = in.readLong();
    List<DownVote> down = readDownVoteList(in);
    skipCapability(in);
    String zone = in.readString();
    skipCapability(in);
    DownVotes.Standing standing =
        new DownVotes.Standing(
            in.readFixedLong(),
            in.readBoolean(),
            TopologyCodec.readSettings(in),
            in.readList(TopologyCodec::readEndpoint),
            TopologyCodec.readVersion(in),
            ProcessRelease.read(in),
            new FeatureLevel(in.readInt()),
            readOptional(in));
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
        zone,
        standing,
        ExternalAddress.read(in));
  }

  static void writeOptional(WireWriter out, Optional<Endpoint> endpoint) {
    out.writeBoolean(endpoint.isPresent());
    endpoint.ifPresent(present -> TopologyCodec.write(out, present));
  }

  static Optional<Endpoint> readOptional(WireReader in) {
    return in.readBoolean() ? Optional.of(TopologyCodec.readEndpoint(in)) : Optional.empty();
  }

  /**
   * Reads the first byte of a message or journal record, and checks that this release can read the
   * rest.
   */
  public static void readRequiredLevel(WireReader in, String what) {
    int level = in.readByte();
    if (level < FeatureLevel.FIRST.number() || level > FeatureLevel.SUPPORTED.number()) {
      throw new MalformedMessageException(
          "the "
              + what
              + " needs feature level "
              + level
              + ", but release "
              + Release.VERSION
              + " supports at most level "
              + FeatureLevel.SUPPORTED
              + "; upgrade this process");
    }
  }
}
