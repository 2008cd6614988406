package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The health checks of one round for all shard copies of a node. A sentinel sends it instead of
 * single {@link HealthCheck}s while the whole cluster is healthy. The node answers with one {@link
 * HeartbeatReply}, without waking its copies.
 */
public record Heartbeat(Endpoint from, List<Entry> entries) implements ToMember {
  /**
   * The check of one copy.
   *
   * @param check reports no copy as down, because the cluster is healthy
   * @param knownRevision the revision of the report that the sentinel has
   */
  public record Entry(HealthCheck check, long knownRevision) {}

  public Heartbeat {
    entries = List.copyOf(entries);
  }

  /**
   * Builds the reply, in which reports that the sentinel already has are abbreviated.
   *
   * @param responder answers the check of one copy, or leaves it unanswered
   * @return empty if no check was answered
   */
  public Optional<HeartbeatReply> reply(Function<HealthCheck, Optional<HealthReport>> responder) {
    List<HealthReport> changed = new ArrayList<>();
    List<HeartbeatReply.Unchanged> unchanged = new ArrayList<>(entries.size());
    HealthReport first = null;
    for (Entry entry : entries) {
      HealthReport report = responder.apply(entry.check).orElse(null);
      if (report == null) {
        continue;
      }
      first = first == null ? report : first;
      if (report.revision() == entry.knownRevision) {
        unchanged.add(
            new HeartbeatReply.Unchanged(report.shard(), report.seq(), report.revision()));
      } else {
        changed.add(report);
      }
    }
    return first == null
        ? Optional.empty()
        : Optional.of(
            new HeartbeatReply(first.from(), first.node(), first.clockMs(), unchanged, changed));
  }

  static void write(WireWriter out, Heartbeat heartbeat) {
    out.writeList(
        heartbeat.entries,
        (o, entry) -> {
          o.writeString(entry.check.shard());
          o.writeLong(entry.check.seq());
          o.writeLong(entry.check.epoch());
          o.writeLong(entry.check.leaseEchoMs());
          o.writeLong(entry.check.leaseMs());
          o.writeFixedLong(entry.knownRevision);
        });
  }

  static Heartbeat read(Endpoint from, WireReader in) {
    return new Heartbeat(
        from,
        in.readList(i ->
            new Entry(
                new HealthCheck(
                    from, i.readString(), i.readLong(), i.readLong(), i.readLong(), i.readInt()),
                i.readFixedLong())));
  }
}
