package io.vedette.sentinel.election;

import io.vedette.protocol.topology.Endpoint;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;

/**
 * The order in which sentinels run for election: by address, except that sentinels on the host or
 * in the zone of a failed master come last. After a host or zone failure its sentinels still appear
 * alive for a moment, and the others would otherwise wait for them.
 *
 * @param suspectHosts hosts of the masters that need to be replaced
 * @param inSuspectZones the sentinels in the zones of those masters
 */
record CandidateOrder(Set<String> suspectHosts, Set<Endpoint> inSuspectZones) {
  /** Returns the number of sentinels that precede this one. */
  int rank(Endpoint sentinel, Collection<Endpoint> others) {
    Comparator<Endpoint> order =
        Comparator.comparing((Endpoint one) -> suspectHosts.contains(one.host()))
            .thenComparing(inSuspectZones::contains)
            .thenComparing(Comparator.naturalOrder());
    return (int) others.stream().filter(other -> order.compare(other, sentinel) < 0).count();
  }
}
