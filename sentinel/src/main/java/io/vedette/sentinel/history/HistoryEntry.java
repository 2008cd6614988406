package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Step;
import io.vedette.control.message.MalformedMessageException;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A committed change.
 *
 * @param atMs the Unix time at which the recording sentinel learned of the commit
 * @param isFromLeader whether that sentinel led the change, so that the time is exact
 */
public record HistoryEntry(long atMs, boolean isFromLeader, ClusterChange change) {
  private static final int CHECKSUM_CHARS = 16;

  /** Identifies the change, whichever sentinel has recorded it. */
  public String id() {
    return change.version() + " " + change.subject() + " " + change.description();
  }

  /** Returns how long the shard had no master; empty if that is unknown or does not apply. */
  public OptionalLong noMasterMs() {
    List<Step> steps = change.explanation().steps();
    return steps.isEmpty() ? OptionalLong.empty() : OptionalLong.of(steps.getLast().afterMs());
  }

  /** Returns the cause and the consequences as one line. */
  public String summary() {
    List<String> parts = new ArrayList<>(List.of(change.explanation().cause()));
    noMasterMs()
        .ifPresent(
            ms ->
                parts.add(
                    "no master for "
                        + (ms < 1_000
                            ? ms + " ms"
                            : String.format(Locale.ROOT, "%.1f s", ms / 1e3))));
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
    fields.put("cause", change.explanation().cause());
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
          ? Optional.of(new HistoryEntry(in.readLong(), in.readBoolean(), ClusterChange.read(in)))
          : Optional.empty();
    } catch (IllegalArgumentException | MalformedMessageException e) {
      return Optional.empty();
    }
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
