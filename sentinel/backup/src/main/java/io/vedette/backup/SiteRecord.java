package io.vedette.backup;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message between the sites that share a destination. It is the name of an empty file, so it
 * appears atomically, and one listing reads all of them.
 *
 * @param siteId the database ID of the site that the record is about
 */
public record SiteRecord(Kind kind, long term, long siteId, long timeMs) {
  /** What a record means. */
  public enum Kind {
    /** The site is the primary from this term on, and starts from the cut at {@code timeMs}. */
    PRIMARY,
    /** At {@code timeMs}, the site asked to become the primary of this term. */
    SWITCHOVER,
    /** The site follows this destination, or may rejoin through it. */
    STANDBY,
    /** The site is the primary of term 0. */
    ORIGIN,
    /**
     * A primary has read a {@link StandbyReport} of the site, and its topology records a standby.
     */
    SEEN,
    /** The site can follow placement rules. Only a primary of release 0.10 reads this. */
    RULES
  }

  /** The primary before the first promotion, if no record names it. */
  public static final SiteRecord FIRST_PRIMARY = new SiteRecord(Kind.PRIMARY, 0, Topology.NO_ID, 0);

  static final String DIRECTORY = "sites/";

  private static final Pattern NAME =
      Pattern.compile(
          "(primary|switchover|standby|origin|seen|rules)"
              + "-(\\d{1,18})-(\\p{XDigit}{1,16})-(\\d{1,18})");
  private static final int HEX = 16;

  /** Returns the record that names a site as the primary of a term. */
  public static SiteRecord ofPrimary(long term, long siteId, long cutMs) {
    return new SiteRecord(term == 0 ? Kind.ORIGIN : Kind.PRIMARY, term, siteId, cutMs);
  }

  static Optional<SiteRecord> parse(String name) {
    Matcher parts = NAME.matcher(name);
    return parts.matches()
        ? Optional.of(
            new SiteRecord(
                Kind.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                Long.parseLong(parts.group(2)),
                Long.parseUnsignedLong(parts.group(3), HEX),
                Long.parseLong(parts.group(4))))
        : Optional.empty();
  }

  public void write(BackupStorage destination) throws IOException {
    destination.write(path(), new byte[0]);
  }

  public void delete(BackupStorage destination) throws IOException {
    destination.delete(path());
  }

  private String path() {
    String name = kind.name().toLowerCase(Locale.ROOT);
    return DIRECTORY + name + "-" + term + "-" + Long.toHexString(siteId) + "-" + timeMs;
  }

  /** Whether this primary is another site, to which a cluster that owns its streams must yield. */
  public boolean replaces(Topology cluster) {
    return term >= Math.max(1, cluster.site().term()) && siteId != cluster.databaseId();
  }

  /** Whether this primary's history includes what the primary of a term archived at a time. */
  public boolean includes(long writerTerm, long writtenMs) {
    return writerTerm >= term || writtenMs <= timeMs;
  }
}
