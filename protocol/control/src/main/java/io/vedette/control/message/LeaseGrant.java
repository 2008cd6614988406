package io.vedette.control.message;

import io.vedette.control.message.LeaseRequest.Appointment;
import io.vedette.protocol.topology.Endpoint;

/**
 * A replica's promise to take no part in a failover for a short time. A refusal has no message.
 *
 * @param node the replica's node
 * @param echoMs {@link LeaseRequest#sentMs}
 */
public record LeaseGrant(Endpoint from, String node, Appointment appointment, long echoMs)
    implements ToMember {
  static void write(WireWriter out, LeaseGrant grant) {
    out.writeString(grant.node);
    grant.appointment.write(out);
    out.writeLong(grant.echoMs);
  }

  static LeaseGrant read(Endpoint from, WireReader in) {
    return new LeaseGrant(from, in.readString(), Appointment.read(in), in.readLong());
  }
}
