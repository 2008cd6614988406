package io.vedette.sentinel.election;

import io.vedette.protocol.topology.Endpoint;
import java.util.Collection;
import java.util.Set;

/**
 * The order in which sentinels run for election: by address, except that sentinels on the host of a
 * failed master come last. After a host failure its sentinel still appears alive for a moment, and
 * the others would otherwise wait for it.
 *
 * @param suspectHosts hosts of the masters that need to be replaced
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
