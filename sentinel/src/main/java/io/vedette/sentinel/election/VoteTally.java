package io.vedette.sentinel.election;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.effect.WriteAhead;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Counts votes toward a majority of the voters. Other sentinels do not count. */
public final class VoteTally {
  /** A vote waits for at most two writes. After that time, the reply counts as lost. */
  private static final int MAX_DISK_WAIT_MS = 2 * WriteAhead.WAIT_TIMEOUT_MS;

  private final List<Endpoint> voters;
  private final Set<Endpoint> granted = new HashSet<>();
  private final Set<Endpoint> stalled = new HashSet<>();

  public VoteTally(List<Endpoint> voters) {
    this.voters = voters;
  }

  public void grant(Endpoint sentinel) {
    if (voters.contains(sentinel)) {
      granted.add(sentinel);
    }
  }

  /** Returns the voters other than {@code self} that have not granted their vote yet. */
  public List<Endpoint> missing(Endpoint self) {
    return voters.stream().filter(it -> !it.equals(self) && !granted.contains(it)).toList();
  }

  public List<Endpoint> others(Endpoint self) {
    return voters.stream().filter(it -> !it.equals(self)).toList();
  }

  /** Stops waiting for a sentinel that began to write its vote, and has refused it since. */
  public void markStalled(Endpoint sentinel) {
    stalled.add(sentinel);
  }

  /**
   * Returns whether only disk writes are missing for a majority. A retry would repeat those writes.
   *
   * @param writing the other sentinels that report having agreed
   * @param waitedMs the time since the votes were requested
   */
  public boolean awaitsDisks(Endpoint self, List<Endpoint> writing, long waitedMs) {
    long expected =
        voters.stream()
            .filter(it ->
                it.equals(self)
                    || granted.contains(it)
                    || writing.contains(it) && !stalled.contains(it))
            .count();
    return 2 * expected > voters.size() && waitedMs < MAX_DISK_WAIT_MS;
  }

  public boolean isMajority() {
    return 2 * granted.size() > voters.size();
  }
}
