package io.vedette.control.message;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Encodes and decodes topologies for control messages and journal records. */
public final class TopologyCodec {
  /**
   * Starts a topology. Old files can start with the epoch instead, and have one slot range per
   * shard.
   */
  private static final long EXTENDED = -1;

  /** Like {@link #EXTENDED}, but the placement rules follow it (data format 14). */
  private static final long WITH_RULES = -2;

  // The flag bits of a copy. Earlier formats store only NEXT_VOTER, as a boolean in the same byte.
  private static final int NEXT_VOTER = 1;
  private static final int OUT_OF_SYNC = 2;

  private TopologyCodec() {}

  public static void write(WireWriter out, Endpoint endpoint) {
    out.writeString(endpoint.host());
    out.writeLong(endpoint.port());
  }

  public static Endpoint readEndpoint(WireReader in) {
    return new Endpoint(in.readString(), in.readInt());
  }

  public static void write(WireWriter out, TopologyVersion version) {
    out.writeLong(version.epoch());
    out.writeLong(version.revision());
  }

  public static TopologyVersion readVersion(WireReader in) {
    return new TopologyVersion(in.readLong(), in.readLong());
  }

  /** Writes the shards and their slots. {@link #writeAdditions} writes the other fields. */
  public static void write(WireWriter out, Topology topology) {
    if (topology.placement().hasRules()) {
      out.writeLong(WITH_RULES);
      out.writeString(topology.placement().toString());
    } else {
      out.writeLong(EXTENDED);
    }
    write(out, topology.version());
    out.writeList(topology.shards(), TopologyCodec::writeExtended);
    out.writeList(topology.moves(), TopologyCodec::writeMove);
    out.writeLong(topology.handovers());
  }

  public static Topology readTopology(WireReader in) {
    long epoch = in.readLong();
    if (epoch != EXTENDED && epoch != WITH_RULES) {
      return new Topology(
          new TopologyVersion(epoch, in.readLong()), in.readList(TopologyCodec::readShard));
    }
    KeyPlacement placement =
        epoch == WITH_RULES ? KeyPlacement.parse(in.readString()) : KeyPlacement.DEFAULT;
    return new Topology(
            readVersion(in),
            in.readList(TopologyCodec::readExtended),
            in.readList(TopologyCodec::readMove),
            in.readInt())
        .withPlacement(placement);
  }

  /** Appends the zone of every copy, or an empty list if none has a zone. */
  public static void writeZones(WireWriter out, Topology topology) {
    List<CopyLocation> copies = topology.hasZones() ? topology.copies() : List.of();
    out.writeList(copies, (o, copy) -> o.writeString(copy.zone()));
  }

  /** Returns the topology with the zones that {@link #writeZones} appended, if any. */
  public static Topology readZones(WireReader in, Topology topology) {
    List<String> zones = in.hasMore() ? in.readList(WireReader::readString) : List.of();
    if (zones.isEmpty()) {
      return topology;
    }
    if (zones.size() != topology.copies().size()) {
      throw new MalformedMessageException(
          zones.size() + " zones for " + topology.copies().size() + " shard copies");
    }
    Iterator<String> next = zones.iterator();
    List<Shard> shards = new ArrayList<>();
    for (Shard shard : topology.shards()) {
      Shard labeled = shard;
      for (CopyLocation copy : shard.copies()) {
        labeled = labeled.withCopy(copy.withZone(next.next()));
      }
      shards.add(labeled);
    }
    return topology.withShards(shards);
  }

  /** Appends the database ID, and each shard's voters, retention and data loss. */
  public static void writeVoters(WireWriter out, Topology topology) {
    out.writeFixedLong(topology.databaseId());
    for (Shard shard : topology.shards()) {
      Voters voters = shard.voters();
      for (CopyLocation copy : shard.copies()) {
        out.writeByte(
            (voters.next().contains(copy.node()) ? NEXT_VOTER : 0)
                | (voters.outOfSync().contains(copy.node()) ? OUT_OF_SYNC : 0));
        out.writeBoolean(voters.contains(copy.node()));
        if (voters.contains(copy.node())) {
          out.writeLong(voters.current().get(copy.node()));
        }
      }
      out.writeByte(shard.retention().ordinal());
      out.writeString(shard.dataLoss());
    }
  }

  /** Returns the topology with the fields that {@link #writeVoters} appended, if any. */
  public static Topology readVoters(WireReader in, Topology topology) {
    if (!in.hasMore()) {
      return topology;
    }
    long databaseId = in.readFixedLong();
    List<Shard> shards = new ArrayList<>();
    for (Shard shard : topology.shards()) {
      Map<String, Long> current = new HashMap<>();
      Set<String> next = new HashSet<>();
      Set<String> outOfSync = new HashSet<>();
      for (CopyLocation copy : shard.copies()) {
        int flags = in.readByte();
        if ((flags & NEXT_VOTER) != 0) {
          next.add(copy.node());
        }
        if ((flags & OUT_OF_SYNC) != 0) {
          outOfSync.add(copy.node());
        }
        if (in.readBoolean()) {
          current.put(copy.node(), in.readLong());
        }
      }
      shards.add(
          shard
              .withVoters(new Voters(current, next, outOfSync))
              .withRetention(MemberMessages.constant(Retention.values(), in.readByte()))
              .withDataLoss(in.readString()));
    }
    return topology.withShards(shards).withDatabaseId(databaseId);
  }

  /** Appends the sentinel group and each shard's slots epoch, which must follow the voters. */
  public static void writeSentinels(WireWriter out, Topology topology) {
    SentinelGroup group = topology.sentinels();
    out.writeList(
        group.members(),
        (o, member) -> {
          write(o, member.control());
          o.writeString(member.name());
        });
    out.writeLong(group.changes());
    write(out, group.changedAfter());
    writeSettings(out, group.settings());
    topology.shards().forEach(shard -> out.writeLong(shard.slotsEpoch()));
  }

  /** Returns the topology with the fields that {@link #writeSentinels} appended, if any. */
  public static Topology readSentinels(WireReader in, Topology topology) {
    if (!in.hasMore()) {
      return topology;
    }
    SentinelGroup group =
        new SentinelGroup(
            in.readList(i -> new SentinelGroup.Member(readEndpoint(i), i.readString())),
            in.readInt(),
            readVersion(in),
            readSettings(in));
    return topology
        .withSentinels(group)
        .withShards(
            topology.shards().stream().map(shard -> shard.withSlotsEpoch(in.readLong())).toList());
  }

  /** Appends each {@link Shard#losslessSinceEpoch}, which must follow the sentinels. */
  public static void writeHandovers(WireWriter out, Topology topology) {
    topology.shards().forEach(shard -> out.writeLong(shard.losslessSinceEpoch()));
  }

  /** Returns the topology with the fields that {@link #writeHandovers} appended, if any. */
  public static Topology readHandovers(WireReader in, Topology topology) {
    if (!in.hasMore()) {
      return topology;
    }
    return topology.withShards(
        topology.shards().stream()
            .map(shard -> shard.withLosslessSinceEpoch(in.readLong()))
            .toList());
  }

  /** Appends the site, which must follow the handovers. */
  public static void writeSite(WireWriter out, Topology topology) {
    out.writeByte(topology.site().role().ordinal());
    out.writeLong(topology.site().term());
    out.writeLong(topology.site().cutMs());
    out.writeFixedLong(topology.site().peerId());
  }

  /** Returns the topology with the site that {@link #writeSite} appended, if any. */
  public static Topology readSite(WireReader in, Topology topology) {
    if (!in.hasMore()) {
      return topology;
    }
    SiteRole role = MemberMessages.constant(SiteRole.values(), in.readByte());
    return topology.withSite(new SiteState(role, in.readLong(), in.readLong(), in.readFixedLong()));
  }

  static void writeSettings(WireWriter out, Map<String, Integer> settings) {
    out.writeList(
        List.copyOf(settings.entrySet()),
        (o, setting) -> {
          o.writeString(setting.getKey());
          o.writeLong(setting.getValue());
        });
  }

  static Map<String, Integer> readSettings(WireReader in) {
    Map<String, Integer> settings = new TreeMap<>();
    in.readList(i -> Map.entry(i.readString(), i.readInt()))
        .forEach(setting -> settings.put(setting.getKey(), setting.getValue()));
    return settings;
  }

  /** Appends the fields that an old file can lack, in the order in which they were introduced. */
  public static void writeAdditions(WireWriter out, Topology topology) {
    writeZones(out, topology);
    writeVoters(out, topology);
    writeSentinels(out, topology);
    writeHandovers(out, topology);
    writeSite(out, topology);
  }

  public static Topology readAdditions(WireReader in, Topology topology) {
    return readSite(
        in, readHandovers(in, readSentinels(in, readVoters(in, readZones(in, topology)))));
  }

  private static Shard readShard(WireReader in) {
    return readCopies(in, in.readString(), SlotSet.of(List.of(readRange(in))));
  }

  private static void writeExtended(WireWriter out, Shard shard) {
    out.writeString(shard.name());
    writeSlots(out, shard.slots());
    writeCopies(out, shard);
  }

  private static Shard readExtended(WireReader in) {
    return readCopies(in, in.readString(), readSlots(in));
  }

  private static void writeCopies(WireWriter out, Shard shard) {
    out.writeLong(shard.epoch());
    out.writeString(shard.master());
    out.writeFixedLong(shard.masterIncarnation());
    out.writeList(shard.copies(), TopologyCodec::writeCopy);
  }

  private static Shard readCopies(WireReader in, String name, SlotSet slots) {
    return new Shard(
        name,
        slots,
        in.readLong(),
        in.readString(),
        in.readFixedLong(),
        in.readList(TopologyCodec::readCopy));
  }

  public static void writeSlots(WireWriter out, SlotSet slots) {
    out.writeList(
        slots.ranges(),
        (o, range) -> {
          o.writeLong(range.first());
          o.writeLong(range.last());
        });
  }

  public static SlotSet readSlots(WireReader in) {
    return SlotSet.of(in.readList(TopologyCodec::readRange));
  }

  private static SlotRange readRange(WireReader in) {
    return new SlotRange(in.readInt(), in.readInt());
  }

  private static void writeMove(WireWriter out, SlotMove move) {
    write(out, move.since());
    writeSlots(out, move.slots());
    out.writeString(move.from());
    out.writeString(move.to());
    out.writeByte(move.phase().ordinal());
  }

  private static SlotMove readMove(WireReader in) {
    return new SlotMove(
        readVersion(in),
        readSlots(in),
        in.readString(),
        in.readString(),
        MemberMessages.constant(SlotMove.Phase.values(), in.readByte()));
  }

  private static void writeCopy(WireWriter out, CopyLocation copy) {
    out.writeString(copy.node());
    write(out, copy.endpoint());
    write(out, copy.control());
  }

  private static CopyLocation readCopy(WireReader in) {
    return new CopyLocation(in.readString(), readEndpoint(in), readEndpoint(in));
  }
}
