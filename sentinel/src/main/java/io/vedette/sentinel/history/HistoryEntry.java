package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Step;
import io.vedette.control.message.Incident;
import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.Outage;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.protocol.topology.TopologyVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A committed change, an outage, or an {@link Incident}.
 *
 * @param atMs the Unix time at which the recording sentinel learned of the commit, or at which the
 *     outage began
 * @param isFromLeader whether that sentinel led the change, so that the time is exact, or has
 *     observed the outage
 */
public record HistoryEntry(
    long atMs, boolean isFromLeader, ClusterChange change, Optional<Outage> outage) {
  private static final int CHECKSUM_CHARS = 16;

  private static final String UNDO = "; to undo it, run 'vedette restore' with --until ";

  /** The archive's times come from a sentinel's clock, and a flush's from a node's. */
  private static final int UNDO_MARGIN_MS = 1_000;

  public HistoryEntry(long atMs, boolean isFromLeader, ClusterChange change) {
    this(atMs, isFromLeader, change, Optional.empty());
  }

  /**
   * @param cause empty if the sentinel knows none
   * @param isObserved whether the sentinel heard of the outage while it lasted
   */
  static HistoryEntry ofOutage(Outage outage, String cause, boolean isObserved) {
    return new HistoryEntry(
        outage.startMs(),
        isObserved,
        new ClusterChange(
            // Release 0.10 gives the same outage this version.
            new TopologyVersion(0, outage.startMs()),
            outage.shards().size() == 1 ? outage.shards().getFirst() : "database",
            ClusterChange.Kind.OUTAGE,
            outage.symptom(),
            ClusterChange.Explanation.of(cause)),
        Optional.of(outage));
  }

  /**
   * @param hasArchive whether a restore can undo a flush
   */
  public static HistoryEntry ofIncident(Incident incident, boolean hasArchive) {
    ClusterChange.Kind kind = Incident.kindOf(incident.description());
    String undo =
        kind == ClusterChange.Kind.FLUSH && hasArchive
            ? UNDO + Instant.ofEpochMilli(incident.atMs() - UNDO_MARGIN_MS)
            : "";
    return new HistoryEntry(
        incident.atMs(),
        true,
        new ClusterChange(
            new TopologyVersion(0, incident.atMs()),
            incident.shard(),
            kind,
            incident.description(),
            ClusterChange.Explanation.of(incident.cause() + undo)));
  }

  private HistoryEntry as(String subject, ClusterChange.Kind kind, ClusterChange.Explanation why) {
    return new HistoryEntry(
        atMs,
        isFromLeader,
        new ClusterChange(change.version(), subject, kind, change.description(), why));
  }

  /** Combines two shards' reports of a flush. Often only its coordinator knows the client. */
  HistoryEntry plusFlush(HistoryEntry later) {
    String other = later.cause().split(UNDO)[0];
    String cause = cause().replace(Incident.UNKNOWN_CLIENT, other);
    String client = cause.split(UNDO)[0];
    if (!other.equals(client) && !other.equals(Incident.UNKNOWN_CLIENT)) {
      // A third shard's report would replace UNKNOWN_CLIENT.
      cause = cause.replace(client, "sent by an unknown client");
    }
    return as("database", ClusterChange.Kind.FLUSH, ClusterChange.Explanation.of(cause));
  }

  /** Combines this outage with one that did not start earlier. */
  HistoryEntry plus(HistoryEntry later) {
    HistoryEntry informed = later.rank() > rank() ? later : this;
    return ofOutage(
        outage.orElseThrow().plus(later.outage.orElseThrow()),
        informed.change.explanation().cause(),
        informed.isFromLeader);
  }

  /**
   * Gives an outage without a cause the last stall that began before its end, if they overlap. A
   * busy master reports its stall only afterwards, when the outage may already be recorded.
   *
   * @param stalls oldest first
   */
  HistoryEntry explainedBy(List<HistoryEntry> stalls) {
    if (!(outage.orElse(null) instanceof Outage known) || !change.explanation().cause().isEmpty()) {
      return this;
    }
    return stalls.reversed().stream()
        .filter(it -> it.atMs <= known.endMs())
        .filter(it -> known.shards().isEmpty() || known.shards().contains(it.change.subject()))
        .findFirst()
        .filter(it -> it.atMs + Incident.stallMs(it.change.description()) >= known.startMs())
        .map(it -> it.change.subject() + " was " + it.change.description() + ", " + it.cause())
        .map(cause -> ofOutage(known, cause, isFromLeader))
        .orElse(this);
  }

  /** Prefers the sentinel that has observed an outage, and then the one that knows more causes. */
  int rank() {
    return outage.isPresent() && isFromLeader ? 1 + change.explanation().cause().length() : 0;
  }

  /** Identifies the change, whichever sentinel has recorded it. */
  public String id() {
    return outage
        .map(it -> it.proxies() + " " + it.startMs())
        .orElseGet(() -> change.version() + " " + change.subject() + " " + change.description());
  }

  /** Returns how long the shard had no master; empty if that is unknown or does not apply. */
  public OptionalLong noMasterMs() {
    List<Step> steps = change.explanation().steps();
    return steps.isEmpty() ? OptionalLong.empty() : OptionalLong.of(steps.getLast().afterMs());
  }

  private String cause() {
    String known = change.explanation().cause();
    return outage.isEmpty() || !known.isEmpty()
        ? known
        : outage
            .map(Outage::error)
            .filter(it -> !it.isEmpty())
            .orElse("no known cause; send SLOWLOG GET to a proxy");
  }

  /** Returns the cause and the consequences as one line. */
  public String summary() {
    List<String> parts = new ArrayList<>(List.of(cause()));
    if (!change.explanation().cause().isEmpty()) {
      outage
          .map(Outage::error)
          .filter(it -> !it.isEmpty())
          .ifPresent(it -> parts.add("clients got " + it));
    }
    noMasterMs().ifPresent(ms -> parts.add("no master for " + Outage.duration(ms)));
    if (!change.explanation().writes().isEmpty()) {
      parts.add(change.explanation().writes());
    }
    return String.join("; ", parts);
  }

  /** Returns the fields that clients see. The values are strings and longs. */
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("atMs", atMs);
    fields.put("version", change.version().toString());
    fields.put("subject", change.subject());
    fields.put("kind", change.kind().label());
    fields.put("change", change.description());
    fields.put("cause", cause());
    outage.ifPresent(it -> {
      fields.put("durationMs", it.durationMs());
      fields.put("failedCommands", it.failedCommands());
    });
    noMasterMs().ifPresent(ms -> fields.put("noMasterMs", ms));
    if (!change.explanation().writes().isEmpty()) {
      fields.put("writes", change.explanation().writes());
    }
    fields.put("summary", summary());
    return fields;
  }

  /** Returns a line of ASCII text: a checksum, and the entry in Base64. */
  String encode() {
    WireWriter out = new WireWriter();
    out.writeLong(atMs);
    out.writeBoolean(isFromLeader);
    ClusterChange.write(out, change);
    outage.ifPresent(it -> Outage.write(out, it));
    byte[] bytes = out.toByteArray();
    return checksum(bytes) + Base64.getEncoder().encodeToString(bytes);
  }

  /** Returns the entry in a line; empty if the line is damaged. */
  static Optional<HistoryEntry> decode(String line) {
    if (line.length() <= CHECKSUM_CHARS) {
      return Optional.empty();
    }
    try {
      byte[] bytes = Base64.getDecoder().decode(line.substring(CHECKSUM_CHARS));
      WireReader in = new WireReader(bytes);
      return line.startsWith(checksum(bytes))
          ? Optional.of(
              new HistoryEntry(
                      in.readLong(),
                      in.readBoolean(),
                      ClusterChange.read(in),
                      in.hasMore() ? Optional.of(Outage.read(in)) : Optional.empty())
                  .withIncidentKind())
          : Optional.empty();
    } catch (IllegalArgumentException | MalformedMessageException e) {
      return Optional.empty();
    }
  }

  /** An incident is stored as an outage without its details; see {@link ClusterChange#write}. */
  private HistoryEntry withIncidentKind() {
    return change.kind() == ClusterChange.Kind.OUTAGE && outage.isEmpty()
        ? as(change.subject(), Incident.kindOf(change.description()), change.explanation())
        : this;
  }

  static String checksumOf(String line) {
    return line.substring(0, CHECKSUM_CHARS);
  }

  /** The checksum has 64 bits, because sentinels also compare their entries by it. */
  private static String checksum(byte[] bytes) {
    CRC32 high = new CRC32();
    CRC32C low = new CRC32C();
    high.update(bytes);
    low.update(bytes);
    return HexFormat.of().toHexDigits(high.getValue() << 32 | low.getValue());
  }
}
