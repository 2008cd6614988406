package io.vedette.control.message;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A period in which commands failed through the database's fault, or waited for seconds.
 *
 * @param startMs Unix time on the first proxy's clock
 * @param shards empty if only commands for several shards were affected
 * @param error a recent error that a client got; empty if the commands only waited
 */
public record Outage(
    List<String> proxies,
    long startMs,
    long durationMs,
    List<String> shards,
    long failedCommands,
    long longestWaitMs,
    String error,
    boolean hasEnded) {
  public Outage {
    proxies = List.copyOf(proxies);
    shards = shards.stream().distinct().sorted().toList();
  }

  public long endMs() {
    return startMs + durationMs;
  }

  /** Combines this outage with one that did not start earlier. */
  public Outage plus(Outage later) {
    return new Outage(
        Stream.concat(proxies.stream(), later.proxies.stream()).distinct().sorted().toList(),
        startMs,
        Math.max(endMs(), later.endMs()) - startMs,
        Stream.concat(shards.stream(), later.shards.stream()).toList(),
        failedCommands + later.failedCommands,
        Math.max(longestWaitMs, later.longestWaitMs),
        later.error.isEmpty() ? error : later.error,
        later.hasEnded);
  }

  public Outage ended() {
    return new Outage(
        proxies, startMs, durationMs, shards, failedCommands, longestWaitMs, error, true);
  }

  /** Describes what the clients got, as in "3 commands failed within 1.5 s at proxy-1". */
  public String symptom() {
    String where = " at " + String.join(", ", proxies);
    if (failedCommands == 0) {
      return "commands waited up to " + duration(longestWaitMs) + where;
    }
    String failed = failedCommands + (failedCommands == 1 ? " command" : " commands") + " failed";
    return failed + (durationMs > 0 ? " within " + duration(durationMs) : "") + where;
  }

  /** Formats a duration for an operator. */
  public static String duration(long ms) {
    return ms < 1_000 ? ms + " ms" : String.format(Locale.ROOT, "%.1f s", ms / 1e3);
  }

  public static void write(WireWriter out, Outage outage) {
    out.writeList(outage.proxies, WireWriter::writeString);
    out.writeLong(outage.startMs);
    out.writeLong(outage.durationMs);
    out.writeList(outage.shards, WireWriter::writeString);
    out.writeLong(outage.failedCommands);
    out.writeLong(outage.longestWaitMs);
    out.writeString(outage.error);
    out.writeBoolean(outage.hasEnded);
  }

  public static Outage read(WireReader in) {
    return new Outage(
        in.readList(WireReader::readString),
        in.readLong(),
        in.readLong(),
        in.readList(WireReader::readString),
        in.readLong(),
        in.readLong(),
        in.readString(),
        in.readBoolean());
  }
}
