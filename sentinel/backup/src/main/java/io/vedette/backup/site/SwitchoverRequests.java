package io.vedette.backup.site;

import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which requests for a switchover come from a running standby. A standby renews its request
 * under a new name while it can take over. The primary compares consecutive listings, so the clocks
 * of the sites need not agree.
 */
final class SwitchoverRequests {
  /** A draining primary resumes after this time without a renewal. A later one starts again. */
  private static final long MAX_SILENCE_MS = 10_000;

  /** For each standby, a time after which it has renewed its request. */
  private final Map<Long, Long> renewedAfterMs = new TreeMap<>();

  private final Set<Long> justRenewed = new HashSet<>();
  private List<SiteRecord> listed = List.of();
  private long listedMs = Long.MIN_VALUE;

  /** Takes in the next listing. */
  void update(SiteRecords records, long nextTerm, long nowMs) {
    List<SiteRecord> requests =
        records.of(SiteRecord.Kind.SWITCHOVER).stream()
            .filter(it -> it.term() == nextTerm)
            .toList();
    justRenewed.clear();
    for (SiteRecord request : requests) {
      if (!listed.contains(request)) {
        justRenewed.add(request.siteId());
        renewedAfterMs.put(request.siteId(), listedMs);
      }
    }
    renewedAfterMs.keySet().retainAll(requests.stream().map(SiteRecord::siteId).toList());
    renewedAfterMs.values().removeIf(timeMs -> timeMs < nowMs - MAX_SILENCE_MS);
    listed = requests;
    listedMs = nowMs;
  }

  /** Whether a standby has renewed its request recently enough to wait for it. */
  boolean isWaiting(long siteId) {
    return renewedAfterMs.containsKey(siteId);
  }

  /** Returns the waiting standbys whose renewal is new in the last listing. */
  List<Long> acknowledged() {
    return renewedAfterMs.keySet().stream().filter(justRenewed::contains).toList();
  }
}
