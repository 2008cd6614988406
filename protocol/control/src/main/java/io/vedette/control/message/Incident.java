package io.vedette.control.message;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stall, a flush or a failed verification that a node reports for the sentinels' history. It
 * travels as a control query. It holds no key or value.
 *
 * @param atMs the Unix time on the node's clock at which the command started
 */
public record Incident(long atMs, String shard, String description, String cause) {
  public static final String SUBJECT = "incident";
  public static final String FAILED_VERIFICATION = "verification found a fault";
  public static final String UNKNOWN_CLIENT = "sent through a proxy";

  private static final Pattern STALL_SECONDS = Pattern.compile("busy for (\\d+\\.\\d) s");

  public static String describeStall(long tookMs, String command) {
    return "busy for " + Outage.duration(tookMs) + " with " + command;
  }

  /** Returns a stall's duration, which the history stores only in its description. */
  public static long stallMs(String description) {
    Matcher seconds = STALL_SECONDS.matcher(description);
    return seconds.lookingAt() ? Math.round(1000 * Double.parseDouble(seconds.group(1))) : 0;
  }

  /** Returns the kind of the incident with this description. */
  public static ClusterChange.Kind kindOf(String description) {
    if (description.equals(FAILED_VERIFICATION)) {
      return ClusterChange.Kind.VERIFY;
    }
    return description.startsWith("FLUSH") ? ClusterChange.Kind.FLUSH : ClusterChange.Kind.STALL;
  }

  /** Replaces control characters, because clients choose some of the names. */
  public String encode() {
    return Stream.of(Long.toString(atMs), shard, description, cause)
        .map(field -> field.replaceAll("\\p{Cc}", " "))
        .collect(Collectors.joining("\t"));
  }

  public static Incident decode(String text) {
    String[] fields = text.split("\t", -1);
    return new Incident(Long.parseLong(fields[0]), fields[1], fields[2], fields[3]);
  }
}
