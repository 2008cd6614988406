package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;

/**
 * Asks another copy of the shard for a {@link LeaseGrant}. A master sends it when the sentinels do
 * not renew its lease.
 *
 * @param sentMs the master's lease clock, from which it counts the grant
 */
public record LeaseRequest(Endpoint from, Appointment appointment, long sentMs)
    implements ToMember {
  /** Identifies one process as the master of one shard in one epoch. */
  public record Appointment(long databaseId, String shard, long epoch, long incarnation) {
    public static Appointment of(Topology topology, Shard shard) {
      return new Appointment(
          topology.databaseId(), shard.name(), shard.epoch(), shard.masterIncarnation());
    }

    void write(WireWriter out) {
      out.writeFixedLong(databaseId);
      out.writeString(shard);
      out.writeLong(epoch);
      out.writeFixedLong(incarnation);
    }

    static Appointment read(WireReader in) {
      return new Appointment(
          in.readFixedLong(), in.readString(), in.readLong(), in.readFixedLong());
    }
  }

  static void write(WireWriter out, LeaseRequest request) {
    request.appointment.write(out);
    out.writeLong(request.sentMs);
  }

  static LeaseRequest read(Endpoint from, WireReader in) {
    return new LeaseRequest(from, Appointment.read(in), in.readLong());
  }
}
