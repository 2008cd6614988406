package io.vedette.protocol.aof;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists the writes of a lost-writes file that the cluster repeats by itself after a failover. The
 * list ends the file, as one annotation {@code #repeated GROUP FIRST-LAST} per range.
 */
public record RepeatedWrites(List<Range> ranges) {
  /** The group of the writes of a slot migration, whose keys belong to another shard. */
  public static final long MIGRATION = 0;

  private static final Pattern LINE =
      Pattern.compile("#repeated (-?\\d{1,19}) (\\d{1,9})-(\\d{1,9})");

  /**
   * Consecutive writes, by their indexes in the file.
   *
   * @param group equal for writes that are repeated together, such as those of one connection
   */
  public record Range(long group, int first, int last) {}

  public RepeatedWrites {
    ranges = List.copyOf(ranges);
  }

  public byte[] toBytes() {
    StringBuilder text = new StringBuilder();
    for (Range range : ranges) {
      text.append("#repeated " + range.group + " " + range.first + "-" + range.last + "\r\n");
    }
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  public static RepeatedWrites parse(byte[] lines) throws AofException {
    List<Range> ranges = new ArrayList<>();
    for (String line : new String(lines, StandardCharsets.US_ASCII).lines().toList()) {
      Matcher words = LINE.matcher(line);
      if (!words.matches()) {
        throw new AofException("the list of repeated writes at the end of the file is corrupt");
      }
      ranges.add(
          new Range(
              Long.parseLong(words.group(1)),
              Integer.parseInt(words.group(2)),
              Integer.parseInt(words.group(3))));
    }
    return new RepeatedWrites(ranges);
  }
}
