package io.vedette.sentinel.election;

import io.vedette.protocol.topology.Endpoint;
import java.util.Collection;
import java.util.Set;

/**
 * In which order sentinels stand: by address, but those beside a master that is to be replaced come
 * last. When a whole host fails its sentinel is still counted as present for a moment, and the
 * others would wait for it.
 *
 * @param suspectHosts where the masters are that need to be replaced
 */
record CandidateOrder(Set<String> suspectHosts) {
  /** How many of the others come before this one. */
  int rank(Endpoint sentinel, Collection<Endpoint> others) {
    return (int) others.stream().filter(other -> isBefore(other, sentinel)).count();
  }

  private boolean isBefore(Endpoint one, Endpoint other) {
    boolean suspect = suspectHosts.contains(one.host());
    return suspect == suspectHosts.contains(other.host()) ? one.compareTo(other) < 0 : !suspect;
  }
}
