package io.vedette.backup.site;

import io.vedette.backup.archive.ArchivePace;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Set;

/** The cluster and the clock of a {@link SiteController}, which a simulation can replace. */
public interface SiteCluster {
  /** Returns the newest committed topology. */
  Topology topology();

  /** Returns the IDs of the known sentinels. */
  Set<String> sentinelIds();

  /** Asks the sentinels for a change. A later {@link #topology} shows whether they have made it. */
  void request(SiteChange change);

  /** Sends a command to a shard copy. The texts have one char per byte. */
  Reply call(Endpoint copy, int timeoutMs, String... command) throws IOException;

  /** Returns how many threads may be in {@link #call} at once. */
  int maxParallelCalls();

  /** Adopts the primary's users and settings. */
  void configure(ArchivedConfiguration configuration);

  /**
   * Makes the destination a database-wide setting. A site that lost it with a configuration file
   * would not learn of a promotion.
   */
  void keepDestination();

  /**
   * Asks the sentinels to record whether this site has a standby. A later {@link #topology} shows
   * it.
   */
  void recordStandby(boolean hasStandby);

  /** Returns the last value of {@link #recordStandby} from any sentinel; false if there is none. */
  boolean isStandbyRecorded();

  void setArchiveDemand(ArchivePace.Demand demand);

  /** Returns the time up to which this sentinel has archived all writes; 0 if it has not. */
  long archivedUntilMs();

  /** Returns the Unix time. */
  long nowMs();

  void sleep(long durationMs) throws InterruptedIOException;
}
