package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/**
 * A node's reply to a {@link Heartbeat}. A copy whose thread hangs is in neither list.
 *
 * @param clockMs the {@link HealthReport#clockMs} of the unchanged reports
 */
public record HeartbeatReply(
    Endpoint from, String node, long clockMs, List<Unchanged> unchanged, List<HealthReport> changed)
    implements ToSentinel {
  /**
   * Replaces a report that is unchanged since this revision, as the reply to check number {@code
   * seq}.
   */
  public record Unchanged(String shard, long seq, long revision) {}

  public HeartbeatReply {
    unchanged = List.copyOf(unchanged);
    changed = List.copyOf(changed);
  }

  static void write(WireWriter out, HeartbeatReply reply) {
    out.writeString(reply.node);
    out.writeLong(reply.clockMs);
    out.writeList(
        reply.unchanged,
        (o, copy) -> {
          o.writeString(copy.shard);
          o.writeLong(copy.seq);
          o.writeFixedLong(copy.revision);
        });
    out.writeList(reply.changed, HeartbeatReply::writeReport);
  }

  /** Writes a report with a length prefix, so that later releases can append fields. */
  private static void writeReport(WireWriter out, HealthReport report) {
    WireWriter fields = new WireWriter();
    MemberMessages.write(fields, report);
    byte[] bytes = fields.toByteArray();
    out.writeLong(bytes.length);
    out.writeBytes(bytes);
  }

  static HeartbeatReply read(Endpoint from, WireReader in) {
    return new HeartbeatReply(
        from,
        in.readString(),
        in.readLong(),
        in.readList(i -> new Unchanged(i.readString(), i.readLong(), i.readFixedLong())),
        in.readList(
            i -> MemberMessages.readHealthReport(from, new WireReader(i.readBytes(i.readInt())))));
  }
}
