package io.vedette.sentinel.view;

import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Grants the right to stop to one member of a group at a time. Each sentinel keeps its own grants,
 * and a member needs the consent of all that reply.
 *
 * <p>A member that asks again has not begun to stop, so its grant can pass to a waiting member with
 * a lower address. That resolves a split vote. Not thread-safe.
 */
final class StopGrants {
  /** Longer than the detection of a process that has exited, which then counts as unhealthy. */
  static final long LEASE_MS = 5_000;

  private record Claim(boolean isGranted, long timeMs) {}

  private final Map<Endpoint, Claim> claims = new HashMap<>();

  /** Grants the right to a member, or returns the peer for which it must wait. */
  Optional<StopCheck.Member> request(Endpoint member, List<StopCheck.Member> peers, long nowMs) {
    claims.values().removeIf(claim -> nowMs - claim.timeMs > LEASE_MS);
    claims.remove(member);
    Optional<StopCheck.Member> first =
        peers.stream().filter(peer -> precedes(peer.control(), member)).findFirst();
    claims.put(member, new Claim(first.isEmpty(), nowMs));
    return first;
  }

  void renew(Endpoint member, long nowMs) {
    claims.put(member, new Claim(true, nowMs));
  }

  private boolean precedes(Endpoint peer, Endpoint member) {
    Claim claim = claims.get(peer);
    return claim != null && (claim.isGranted || peer.toString().compareTo(member.toString()) < 0);
  }
}
