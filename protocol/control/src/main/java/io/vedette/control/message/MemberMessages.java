package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;

/** Fields of the messages between sentinels and nodes or proxies; see {@link MessageCodec}. */
final class MemberMessages {
  // The flags of a ReplicationProgress. Release 0.10 rejects any but the first.
  private static final int IS_INTACT = 1;
  private static final int HAS_FSYNC_PROMISE = 2;

  private MemberMessages() {}

  static void write(WireWriter out, Announce m) {
    out.writeString(m.database());
    out.writeByte(m.role().ordinal());
    out.writeString(m.name());
    out.writeFixedLong(m.incarnation());
    out.writeString(m.host());
    out.writeLong(m.port());
    out.writeLong(m.pid());
    TopologyCodec.write(out, m.known());
    out.writeBoolean(m.leaving());
    out.writeString(m.problem().map(ProcessProblem::reason).orElse(""));
    MessageCodec.writeCapability(out);
    MessageCodec.writeCapability(out);
    out.writeLong(m.capacityBytes());
    out.writeBoolean(m.clientAddress().isPresent());
    m.clientAddress().ifPresent(address -> AnnouncedAddress.write(out, address));
    out.writeString(m.zone());
    if (m.role() == Role.NODE) {
      out.writeFixedLong(m.stored().databaseId());
      TopologyCodec.write(out, m.stored().version());
    }
    m.notices().write(out);
    if (m.role() == Role.PROXY) {
      out.writeLong(m.replicaPort());
      m.notices().service().write(out);
      m.external().write(out);
    }
  }

  static Announce readAnnounce(Endpoint from, WireReader in) {
    Announce announce =
        new Announce(
                from,
                in.readString(),
                constant(Role.values(), in.readByte()),
                in.readString(),
                in.readFixedLong(),
                in.readString(),
                in.readInt(),
                in.readLong(),
                TopologyCodec.readVersion(in))
            .withLeaving(in.readBoolean())
            .withProblem(in.readString());
    MessageCodec.skipCapability(in);
    MessageCodec.skipCapability(in);
    announce =
        announce
            .withCapacity(in.readLong())
            .withClientAddress(
                in.readBoolean() ? Optional.of(AnnouncedAddress.read(in)) : Optional.empty())
            .withZone(in.readString());
    if (announce.role() == Role.NODE) {
      announce =
          announce.withStored(new TopologyStamp(in.readFixedLong(), TopologyCodec.readVersion(in)));
    }
    announce = announce.withNotices(Notices.read(in));
    if (announce.role() == Role.PROXY) {
      announce =
          announce
              .withReplicaPort(in.readInt())
              .withNotices(announce.notices().withService(ServiceReport.read(in)))
              .withExternal(ExternalAddress.read(in));
    }
    return announce;
  }

  static void write(WireWriter out, HealthCheck m) {
    out.writeString(m.shard());
    out.writeLong(m.seq());
    out.writeLong(m.epoch());
    out.writeLong(m.leaseEchoMs());
    out.writeLong(m.leaseMs());
    MessageCodec.writeDownVoteList(out, m.down());
  }

  static HealthCheck readHealthCheck(Endpoint from, WireReader in) {
    return new HealthCheck(
        from,
        in.readString(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readInt(),
        MessageCodec.readDownVoteList(in));
  }

  static void write(WireWriter out, HealthReport m) {
    out.writeString(m.shard());
    out.writeString(m.node());
    out.writeFixedLong(m.incarnation());
    out.writeString(m.runId());
    out.writeLong(m.seq());
    out.writeLong(m.clockMs());
    out.writeByte(m.role().ordinal());
    out.writeLong(m.epoch());
    TopologyCodec.write(out, m.known());
    write(out, m.progress());
    out.writeBoolean(m.linkUp());
    out.writeLong(m.linkDownMs());
    MessageCodec.writeOptional(out, m.master());
    out.writeLong(m.priority());
    out.writeBoolean(m.leaseHeld());
    out.writeList(
        m.replicas(),
        (o, replica) -> {
          TopologyCodec.write(o, replica.endpoint());
          o.writeLong(replica.ackedOffset());
          o.writeBoolean(replica.online());
        });
    write(out, m.more());
    out.writeLong(m.progress().syncedEpoch());
    CopyCondition.write(out, m.condition());
    out.writeLong(m.progress().predecessor());
    m.condition().inSync().writeTrailingFields(out);
  }

  static HealthReport readHealthReport(Endpoint from, WireReader in) {
    String shard = in.readString();
    String node = in.readString();
    long incarnation = in.readFixedLong();
    String runId = in.readString();
    long seq = in.readLong();
    long clockMs = in.readLong();
    CopyRole role = constant(CopyRole.values(), in.readByte());
    long epoch = in.readLong();
    TopologyVersion known = TopologyCodec.readVersion(in);
    ReplicationProgress progress = readProgress(in);
    boolean linkUp = in.readBoolean();
    long linkDownMs = in.readLong();
    Optional<Endpoint> master = MessageCodec.readOptional(in);
    int priority = in.readInt();
    boolean leaseHeld = in.readBoolean();
    List<ReplicaReport> replicas =
        in.readList(
            i -> new ReplicaReport(TopologyCodec.readEndpoint(i), i.readLong(), i.readBoolean()));
    HealthReport.More more = readMore(in);
    long syncedEpoch = in.readLong();
    CopyCondition condition = CopyCondition.read(in);
    long predecessor = in.readLong();
    more = more.with(condition.withInSync(condition.inSync().readTrailingFields(in)));
    return new HealthReport(
        from,
        shard,
        node,
        incarnation,
        runId,
        seq,
        clockMs,
        role,
        epoch,
        known,
        progress.withSync(syncedEpoch, predecessor),
        linkUp,
        linkDownMs,
        master,
        priority,
        leaseHeld,
        replicas,
        more);
  }

  static void write(WireWriter out, HealthReport.More more) {
    out.writeBoolean(more.announced());
    out.writeList(more.moves(), SlotMoveProgress::write);
    out.writeBoolean(more.weight().isPresent());
    more.weight().ifPresent(weight -> CopyWeight.write(out, weight));
    out.writeLong(more.revision());
  }

  static HealthReport.More readMore(WireReader in) {
    return new HealthReport.More(
        in.readBoolean(),
        in.readList(SlotMoveProgress::read),
        in.readBoolean() ? Optional.of(CopyWeight.read(in)) : Optional.empty(),
        in.readLong(),
        CopyCondition.NONE);
  }

  static void write(WireWriter out, Fence m) {
    out.writeString(m.shard());
    out.writeLong(m.epoch());
    out.writeBoolean(m.handover());
    out.writeBoolean(m.mayMoveSlots());
    out.writeBoolean(m.source().isPresent());
    m.source()
        .ifPresent(source -> {
          out.writeString(source.node());
          out.writeFixedLong(source.incarnation());
        });
    out.writeBoolean(m.mayMasterServe());
  }

  static Fence readFence(Endpoint from, WireReader in) {
    return new Fence(
        from,
        in.readString(),
        in.readLong(),
        in.readBoolean(),
        in.readBoolean(),
        in.readBoolean()
            ? Optional.of(new Fence.Source(in.readString(), in.readFixedLong()))
            : Optional.empty(),
        in.readBoolean());
  }

  static void write(WireWriter out, FenceAck m) {
    out.writeString(m.shard());
    out.writeString(m.node());
    out.writeFixedLong(m.incarnation());
    out.writeLong(m.epoch());
    out.writeLong(m.asked());
    out.writeByte(m.role().ordinal());
    write(out, m.progress());
    out.writeLong(m.priority());
    out.writeLong(m.progress().syncedEpoch());
    out.writeLong(m.progress().predecessor());
  }

  static FenceAck readFenceAck(Endpoint from, WireReader in) {
    String shard = in.readString();
    String node = in.readString();
    long incarnation = in.readFixedLong();
    long epoch = in.readLong();
    long asked = in.readLong();
    CopyRole role = constant(CopyRole.values(), in.readByte());
    ReplicationProgress progress = readProgress(in);
    int priority = in.readInt();
    return new FenceAck(
        from,
        shard,
        node,
        incarnation,
        epoch,
        asked,
        role,
        progress.withSync(in.readLong(), in.readLong()),
        priority);
  }

  static void write(WireWriter out, CatchUp m) {
    out.writeString(m.shard());
    TopologyCodec.write(out, m.move());
    out.writeLong(m.epoch());
    out.writeString(m.replicationId());
    out.writeLong(m.offset());
  }

  static CatchUp readCatchUp(Endpoint from, WireReader in) {
    return new CatchUp(
        from,
        in.readString(),
        TopologyCodec.readVersion(in),
        in.readLong(),
        in.readString(),
        in.readLong());
  }

  static void write(WireWriter out, CaughtUp m) {
    out.writeString(m.shard());
    out.writeString(m.node());
    out.writeFixedLong(m.incarnation());
    TopologyCodec.write(out, m.move());
    out.writeString(m.replicationId());
    out.writeLong(m.offset());
  }

  static CaughtUp readCaughtUp(Endpoint from, WireReader in) {
    return new CaughtUp(
        from,
        in.readString(),
        in.readString(),
        in.readFixedLong(),
        TopologyCodec.readVersion(in),
        in.readString(),
        in.readLong());
  }

  static void write(WireWriter out, Published m) {
    out.writeString(m.shard());
    out.writeString(m.node());
    out.writeLong(m.channel().length);
    out.writeBytes(m.channel());
    out.writeLong(m.payload().length);
    out.writeBytes(m.payload());
  }

  static Published readPublished(Endpoint from, WireReader in) {
    return new Published(
        from,
        in.readString(),
        in.readString(),
        in.readBytes(in.readInt()),
        in.readBytes(in.readInt()));
  }

  private static void write(WireWriter out, ReplicationProgress progress) {
    out.writeString(progress.replId());
    out.writeLong(progress.dataEpoch());
    out.writeLong(progress.appliedOffset());
    out.writeLong(progress.fsyncedOffset());
    out.writeByte(
        (progress.intact() ? IS_INTACT : 0) | (progress.hasFsyncPromise() ? HAS_FSYNC_PROMISE : 0));
  }

  private static ReplicationProgress readProgress(WireReader in) {
    String replId = in.readString();
    long dataEpoch = in.readLong();
    long appliedOffset = in.readLong();
    long fsyncedOffset = in.readLong();
    int flags = in.readByte();
    return new ReplicationProgress(
        replId,
        dataEpoch,
        appliedOffset,
        fsyncedOffset,
        (flags & IS_INTACT) != 0,
        0,
        ReplicationProgress.NO_PREDECESSOR,
        (flags & HAS_FSYNC_PROMISE) != 0);
  }

  static <T> T constant(T[] constants, int ordinal) {
    if (ordinal >= constants.length) {
      throw new MalformedMessageException(
          "unknown " + constants[0].getClass().getSimpleName() + " " + ordinal);
    }
    return constants[ordinal];
  }
}
