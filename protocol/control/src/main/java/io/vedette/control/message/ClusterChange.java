package io.vedette.control.message;

import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An outage, an {@link Incident}, or a change of a master, the voters, the members or the slots,
 * for an operator.
 *
 * @param version the topology in which the change was first proposed
 * @param subject a shard's name, {@code sentinels} or {@code database}
 */
public record ClusterChange(
    TopologyVersion version,
    String subject,
    Kind kind,
    String description,
    Explanation explanation) {
  public enum Kind {
    FAILOVER,
    HANDOVER,
    VOTER,
    MEMBER,
    SLOTS,
    OUTAGE,
    STALL,
    FLUSH,
    VERIFY;

    public boolean isIncident() {
      return this == STALL || this == FLUSH || this == VERIFY;
    }

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A step of a change of master, with the time since the old master stopped serving. */
  public record Step(long afterMs, String text) {}

  /**
   * What the leader knew when it decided on a change.
   *
   * @param writes what a change of master did to acknowledged writes; otherwise empty
   * @param steps empty unless the master changes, and the leader knows when the old one stopped
   */
  public record Explanation(String cause, String writes, List<Step> steps) {
    public static final Explanation UNKNOWN = of("cause not recorded");

    public Explanation {
      steps = List.copyOf(steps);
    }

    public static Explanation of(String cause) {
      return new Explanation(cause, "", List.of());
    }
  }

  /** Returns this change with a step that follows the last one, if it has steps at all. */
  public ClusterChange withStep(long delayMs, String text) {
    if (explanation.steps.isEmpty()) {
      return this;
    }
    List<Step> steps = new ArrayList<>(explanation.steps);
    steps.add(new Step(steps.getLast().afterMs + delayMs, text));
    return withExplanation(new Explanation(explanation.cause, explanation.writes, steps));
  }

  public ClusterChange withExplanation(Explanation other) {
    return new ClusterChange(version, subject, kind, description, other);
  }

  public static void write(WireWriter out, ClusterChange change) {
    TopologyCodec.write(out, change.version);
    out.writeString(change.subject);
    // Release 0.10 and its history files have an incident under the kind OUTAGE.
    out.writeByte((change.kind.isIncident() ? Kind.OUTAGE : change.kind).ordinal());
    out.writeString(change.description);
    out.writeString(change.explanation.cause);
    out.writeString(change.explanation.writes);
    out.writeList(
        change.explanation.steps,
        (o, step) -> {
          o.writeLong(step.afterMs);
          o.writeString(step.text);
        });
  }

  public static ClusterChange read(WireReader in) {
    return new ClusterChange(
        TopologyCodec.readVersion(in),
        in.readString(),
        MemberMessages.constant(Kind.values(), in.readByte()),
        in.readString(),
        new Explanation(
            in.readString(),
            in.readString(),
            in.readList(i -> new Step(i.readLong(), i.readString()))));
  }
}
