package io.vedette.protocol.aof;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The header of a lost-writes file, which saves the writes that a shard copy had but its new master
 * did not. The writes follow in the format of an incremental AOF file, with timestamps and without
 * checksums. Redis can load the file, because it treats the header lines as annotations.
 *
 * <p>The numbers have a fixed width, so the counts can be filled in after the writes have been
 * appended.
 *
 * @param at when the new master's data replaced the copy's data
 * @param master the master that the copy has replicated since then
 * @param history the replication id under which the lost writes were made
 * @param sharedBytes the replication offset up to which the copy and the master had the same data
 * @param reachedBytes the replication offset that the copy had reached
 * @param writes the number of writes in the file
 * @param missingBytes the number of stream bytes that were also lost but are not in the file
 * @param repeatedPosition the file position of the {@link RepeatedWrites}; 0 if the file has no
 *     such list, as before release 0.11
 */
public record LostWritesHeader(
    Instant at,
    String master,
    String history,
    long sharedBytes,
    long reachedBytes,
    long writes,
    long missingBytes,
    long repeatedPosition) {
  /** Follows the timestamp in the name of a lost-writes file. */
  public static final String SUFFIX = ".aof";

  /** The suffix of the companion file that records which writes have been replayed. */
  public static final String REPLAYED_SUFFIX = ".played";

  /** The subdirectory of a shard copy's directory that holds the lost-writes files. */
  public static final String DIRECTORY = "lost-writes";

  /** The {@link #master} of writes that the promotion of a standby has lost. */
  public static final String OTHER_SITE = "other-site";

  /** An upper bound on the size of a header. */
  public static final int MAX_BYTES = 4096;

  private static final String FORMAT = "#vedette-lost-writes ";
  private static final String VERSION = "1";

  /** Creates a header without a list of repeated writes. */
  public LostWritesHeader(
      Instant at,
      String master,
      String history,
      long sharedBytes,
      long reachedBytes,
      long writes,
      long missingBytes) {
    this(at, master, history, sharedBytes, reachedBytes, writes, missingBytes, 0);
  }

  public boolean isLostToOtherSite() {
    return master.equals(OTHER_SITE);
  }

  public byte[] toBytes() {
    return String.format(
            Locale.ROOT,
            FORMAT
                + VERSION
                + "\r\n#at %s\r\n#master %s\r\n#history %s\r\n#from %019d\r\n#to %019d\r\n"
                + "#writes %019d\r\n#missing-bytes %019d\r\n#repeated-at %019d\r\n",
            at,
            master,
            history,
            sharedBytes,
            reachedBytes,
            writes,
            missingBytes,
            repeatedPosition)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Returns a copy with the final counts. */
  public LostWritesHeader with(long writesInFile, long bytesNotInFile, long listPosition) {
    return new LostWritesHeader(
        at, master, history, sharedBytes, reachedBytes, writesInFile, bytesNotInFile, listPosition);
  }

  /**
   * Parses a header, ignoring unknown lines from later releases.
   *
   * @param file the first {@link #MAX_BYTES} bytes of the file, or all of it
   * @throws AofException if it is not a lost-writes file, or its version is unsupported
   */
  public static LostWritesHeader parse(byte[] file) throws AofException {
    Map<String, String> values = new HashMap<>();
    String[] lines = new String(file, StandardCharsets.ISO_8859_1).split("\r\n", -1);
    if (!lines[0].startsWith(FORMAT)) {
      throw new AofException("the file does not start with " + FORMAT.strip());
    }
    String version = lines[0].substring(FORMAT.length());
    if (!version.equals(VERSION)) {
      throw new AofException(
          "the file has format version " + version + "; this release reads version " + VERSION);
    }
    for (int i = 1; i < lines.length && lines[i].startsWith("#"); i++) {
      int blank = lines[i].indexOf(' ');
      if (blank > 0) {
        values.put(lines[i].substring(1, blank), lines[i].substring(blank + 1));
      }
    }
    try {
      return new LostWritesHeader(
          Instant.parse(values.getOrDefault("at", "")),
          values.getOrDefault("master", ""),
          values.getOrDefault("history", ""),
          Long.parseLong(values.getOrDefault("from", "")),
          Long.parseLong(values.getOrDefault("to", "")),
          Long.parseLong(values.getOrDefault("writes", "")),
          Long.parseLong(values.getOrDefault("missing-bytes", "")),
          Long.parseLong(values.getOrDefault("repeated-at", "0")));
    } catch (DateTimeException | NumberFormatException e) {
      throw new AofException("the file header is corrupt: " + e.getMessage());
    }
  }
}
