package io.vedette.sentinel.election;

import io.vedette.protocol.topology.Endpoint;
import java.util.HashSet;
import java.util.Set;

/** Counts votes toward a majority, at most one per sentinel. */
public final class VoteTally {
  private final int majority;
  private final Set<Endpoint> granted = new HashSet<>();

  public VoteTally(int majority) {
    this.majority = majority;
  }

  public void grant(Endpoint sentinel) {
    granted.add(sentinel);
  }

  public boolean has(Endpoint sentinel) {
    return granted.contains(sentinel);
  }

  public boolean isMajority() {
    return granted.size() >= majority;
  }
}
