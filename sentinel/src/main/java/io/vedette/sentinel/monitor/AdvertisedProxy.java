package io.vedette.sentinel.monitor;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.Members.Member;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the addresses that Sentinel clients receive for the database's name, and publishes their
 * changes.
 *
 * <p>Each sentinel votes, in its heartbeats, for the most popular proxy among those that it hears.
 * It advertises the proxy with the most votes, even if it does not hear that proxy. Sentinels that
 * hear each other therefore agree, and a returning proxy or sentinel causes no switch. The votes
 * need neither a disk nor a majority, because every proxy serves the same data.
 */
public final class AdvertisedProxy {
  private final String database;
  private final Members members;
  private Optional<Endpoint> vote = Optional.empty();
  private Optional<Endpoint> selected = Optional.empty();
  private Optional<Member> selectedMember = Optional.empty();
  private List<Endpoint> publishedReplicas = List.of();
  private boolean hasVotes;
  private long updatedMs;

  /** When this sentinel started, or resumed after a pause. */
  private long listeningSinceMs;

  AdvertisedProxy(String database, Members members, long nowMs) {
    this.database = database;
    this.members = members;
    this.updatedMs = nowMs;
    this.listeningSinceMs = nowMs;
  }

  /**
   * Returns the master's address; empty until a proxy is known. The last proxy stays selected after
   * it has left, so that clients find a master that is down instead of an unknown name.
   */
  public Optional<Endpoint> address() {
    return selected;
  }

  /** Returns the selected proxy's last heartbeat; empty if only other sentinels have heard it. */
  public Optional<Member> member() {
    return selectedMember;
  }

  /**
   * Whether this sentinel has not heard the proxy yet, and has listened too briefly to expect it.
   */
  public boolean isDiscovering() {
    return selectedMember.isEmpty() && !hasListenedLongEnough();
  }

  private boolean hasListenedLongEnough() {
    return updatedMs - listeningSinceMs >= Members.FRESH_MS;
  }

  public boolean isDown() {
    return !hasVotes;
  }

  /**
   * Returns the proxies to list as replicas. While no proxy has a replica port configured, they are
   * the other proxies, or else the only one, because some clients require a replica.
   */
  public List<Member> replicas(long nowMs) {
    if (members.proxies().stream().anyMatch(proxy -> proxy.announce().replicaPort() != 0)) {
      return withOpenReplicaPort(nowMs).toList();
    }
    List<Member> others =
        running(nowMs).filter(proxy -> !selected.equals(Optional.of(proxy.address()))).toList();
    return others.isEmpty() ? running(nowMs).toList() : others;
  }

  private Stream<Member> withOpenReplicaPort(long nowMs) {
    return running(nowMs).filter(Member::hasOpenReplicaPort);
  }

  Optional<Endpoint> vote() {
    return vote;
  }

  /**
   * Casts this sentinel's vote and counts all votes.
   *
   * @param peerVotes the votes of the other running sentinels
   * @param hearsMajority whether a majority of the sentinels is running, including this one
   */
  void update(List<Endpoint> peerVotes, boolean hearsMajority, long nowMs, Outbox out) {
    if (nowMs - updatedMs >= PeerObservation.FRESH_MS) {
      listeningSinceMs = nowMs;
    }
    updatedMs = nowMs;
    // A sentinel that has just begun to listen may not have heard the advertised proxy yet.
    boolean mayNominate = hasListenedLongEnough() || hearsMajority && peerVotes.isEmpty();
    List<Endpoint> heard = running(nowMs).map(Member::address).toList();
    vote = mostFrequent(withOwnVote(peerVotes).filter(heard::contains).toList());
    if (vote.isEmpty() && mayNominate) {
      vote = selected.filter(heard::contains);
      if (vote.isEmpty() && mayReplaceSelected()) {
        vote = heard.stream().findFirst();
      }
    }
    Optional<Endpoint> winner = mostFrequent(withOwnVote(peerVotes).toList());
    hasVotes = winner.isPresent();
    winner.ifPresent(address -> select(address, nowMs, out));
    selected.ifPresent(master -> publishReplicas(master, nowMs, out));
  }

  /** Right after a pause, a proxy's silence proves nothing, but its departure does. */
  private boolean mayReplaceSelected() {
    return selected.isEmpty()
        || hasListenedLongEnough()
        || selectedMember.filter(this::hasLeft).isPresent();
  }

  private boolean hasLeft(Member proxy) {
    return members.proxy(proxy.announce().name()).map(Member::hasLeft).orElse(true);
  }

  private Stream<Member> running(long nowMs) {
    return members.proxies().stream().filter(proxy -> proxy.isFresh(nowMs));
  }

  private Stream<Endpoint> withOwnVote(List<Endpoint> peerVotes) {
    return Stream.concat(peerVotes.stream(), vote.stream());
  }

  private static Optional<Endpoint> mostFrequent(List<Endpoint> votes) {
    return votes.stream()
        .min(
            Comparator.comparingInt((Endpoint it) -> -Collections.frequency(votes, it))
                .thenComparing(Endpoint::host)
                .thenComparingInt(Endpoint::port));
  }

  private void select(Endpoint address, long nowMs, Outbox out) {
    if (selected.isPresent() && !selected.get().equals(address)) {
      out.emit("+switch-master", MemberNames.move(database, selected.get(), address));
    }
    selected = Optional.of(address);
    selectedMember =
        Stream.concat(running(nowMs), selectedMember.stream())
            .filter(proxy -> proxy.address().equals(address))
            .findFirst();
  }

  /** Some clients, such as Lettuce, list the replicas again only after an event. */
  private void publishReplicas(Endpoint master, long nowMs, Outbox out) {
    List<Endpoint> current = withOpenReplicaPort(nowMs).map(Member::replicaAddress).toList();
    if (current.equals(publishedReplicas)) {
      return;
    }
    publishedReplicas.stream()
        .filter(it -> !current.contains(it))
        .forEach(it -> out.emit("+sdown", MemberNames.replica(it, database, master)));
    current.stream()
        .filter(it -> !publishedReplicas.contains(it))
        .forEach(it -> out.emit("+slave", MemberNames.replica(it, database, master)));
    publishedReplicas = current;
  }
}
