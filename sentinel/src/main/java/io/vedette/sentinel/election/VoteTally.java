package io.vedette.sentinel.election;

import io.vedette.protocol.topology.Endpoint;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Counts votes toward a majority of the voters. Other sentinels do not count. */
public final class VoteTally {
  private final List<Endpoint> voters;
  private final Set<Endpoint> granted = new HashSet<>();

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

  public boolean isMajority() {
    return 2 * granted.size() > voters.size();
  }
}
