package io.vedette.sentinel.monitor;

import io.vedette.control.MemberState;
import io.vedette.control.MembershipEvent;
import io.vedette.control.message.Announce;
import io.vedette.control.message.Outage;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyStamp;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The inventory of processes. Member events decide which nodes are admitted for placement and which
 * processes are gone. Heartbeats supply liveness and changing state. The two arrive in any order,
 * and are matched by control address and incarnation.
 */
public final class Members {
  /** Heartbeats come every second; after three missed ones a process counts as absent. */
  public static final int FRESH_MS = 3_000;

  /** A node that cannot join the membership is admitted after sending heartbeats for this long. */
  public static final int JOIN_TIMEOUT_MS = 10_000;

  /** Limits the heartbeat records of each role. Heartbeats with further names are ignored. */
  private static final int MAX_MEMBERS = 10_000;

  /** Limits the records of former members. The oldest is dropped first. */
  static final int MAX_REMOVED = 256;

  /**
   * A node or proxy with its latest heartbeat.
   *
   * @param firstSeenMs when the first heartbeat of this incarnation arrived
   */
  public record Member(Announce announce, long firstSeenMs, long lastSeenMs, boolean hasLeft) {
    /** Returns whether the process is running, as far as this sentinel knows. */
    public boolean isFresh(long nowMs) {
      return !hasLeft && nowMs - lastSeenMs < FRESH_MS;
    }

    /** Returns the address of a proxy that Sentinel clients receive. */
    Endpoint address() {
      return announce.external().ofClientPort(new Endpoint(announce.host(), announce.port()));
    }

    boolean hasOpenReplicaPort() {
      return announce.replicaPort() > 0;
    }

    /** Returns a proxy's read-only address, or else its client address. */
    public Endpoint replicaAddress() {
      return hasOpenReplicaPort()
          ? announce.external().ofReplicaPort(new Endpoint(announce.host(), announce.replicaPort()))
          : address();
    }

    Member withLeftStatus() {
      return new Member(announce, firstSeenMs, lastSeenMs, true);
    }
  }

  private final SequencedMap<Endpoint, KnownMember> membership = new LinkedHashMap<>();
  private final TreeMap<String, Member> nodes = new TreeMap<>();
  private final TreeMap<String, Member> proxies = new TreeMap<>();
  private Topology topology = Topology.none();
  private long firstTopologyMs = Long.MAX_VALUE;

  /** Records the committed topology. A node that holds copies stays in the inventory. */
  public void follow(Topology committed, long nowMs) {
    topology = committed;
    if (!committed.isNone()) {
      firstTopologyMs = Math.min(firstTopologyMs, nowMs);
    }
  }

  public void onEvent(MembershipEvent event, long nowMs) {
    switch (event) {
      case MembershipEvent.Reset _ ->
          membership.values().removeIf(member -> member.state() != MemberState.LEFT);
      case MembershipEvent.Changed it ->
          onChanged(
              new KnownMember(
                  it.control(), it.uid(), it.attributes(), it.release(), it.state(), nowMs));
    }
  }

  private void onChanged(KnownMember changed) {
    KnownMember known = membership.get(changed.control());
    if (known != null && isSameMembership(known, changed)) {
      if (known.state() == MemberState.LEFT) {
        return; // Gossip lags behind the announcement of a shutdown.
      }
      changed = known.withState(changed.state(), changed.sinceMs());
    } else if (changed.state().isRemoved() && !hasSentHeartbeat(changed)) {
      return; // The event concerns an earlier process at this address.
    }
    KnownMember member = changed;
    membership.putLast(member.control(), member);
    if (member.state() == MemberState.LEFT) {
      for (TreeMap<String, Member> byName : List.of(nodes, proxies)) {
        byName.replaceAll((_, it) -> member.matches(it.announce()) ? it.withLeftStatus() : it);
      }
    }
    List<KnownMember> removed =
        membership.values().stream().filter(it -> it.state().isRemoved()).toList();
    if (removed.size() > MAX_REMOVED) {
      membership.remove(removed.getFirst().control());
    }
  }

  /**
   * Whether both events concern the same member. The uid is not enough, because all processes that
   * stop before they have joined report 0.
   */
  private static boolean isSameMembership(KnownMember known, KnownMember changed) {
    return known.uid() == changed.uid()
        && (known.uid() != 0 || known.attributes().equals(changed.attributes()));
  }

  private boolean hasSentHeartbeat(KnownMember member) {
    String name = member.attributes().name();
    return node(name).or(() -> proxy(name)).filter(it -> member.matches(it.announce())).isPresent();
  }

  void onAnnounce(Announce announce, long nowMs) {
    TreeMap<String, Member> byName = announce.role() == Role.PROXY ? proxies : nodes;
    Member before = byName.get(announce.name());
    if (before == null && byName.size() >= MAX_MEMBERS) {
      return;
    }
    boolean isNew = before == null || before.announce().incarnation() != announce.incarnation();
    KnownMember known = membership.get(announce.from());
    boolean hasLeft = known != null && known.state() == MemberState.LEFT && known.matches(announce);
    byName.put(
        announce.name(),
        new Member(announce, isNew ? nowMs : before.firstSeenMs(), nowMs, hasLeft));
  }

  /**
   * Forgets the processes that are no longer members. Akka can down a running process by mistake,
   * so one that still sends heartbeats stays. Proxies also stay while none is running, so that
   * status and metrics report the outage.
   */
  public void forgetRemoved(long nowMs) {
    Predicate<Member> isGone =
        it ->
            !it.isFresh(nowMs)
                && (it.hasLeft() || membership(it).filter(m -> m.state().isRemoved()).isPresent());
    if (proxies.values().stream().anyMatch(proxy -> proxy.isFresh(nowMs))) {
      proxies.values().removeIf(isGone);
    }
    nodes.values().removeIf(isGone.and(node -> !holdsCopies(node)));
  }

  /** Forgets the silent nodes that the operator has removed from the database. */
  void forgetNodes(Predicate<String> isDone, long nowMs) {
    nodes.values().removeIf(node -> !node.isFresh(nowMs) && isDone.test(node.announce().name()));
  }

  /** Forgets a proxy until its next heartbeat. Returns false if it is running. */
  public boolean tryForgetProxy(String name, long nowMs) {
    proxies.computeIfPresent(name, (_, proxy) -> proxy.isFresh(nowMs) ? proxy : null);
    return !proxies.containsKey(name);
  }

  /** Returns whether a node has a later topology of the same database. */
  public boolean hasNewerTopologyThan(TopologyStamp stamp) {
    return storedTopologies().anyMatch(stored -> stored.supersedes(stamp));
  }

  /** Returns whether a node has the topology of a database other than this one. */
  public boolean hasTopologyForeignTo(TopologyStamp stamp) {
    return storedTopologies().anyMatch(stamp::isForeignTo);
  }

  private Stream<TopologyStamp> storedTopologies() {
    return nodes.values().stream().map(node -> node.announce().stored());
  }

  /** Returns whether the node's directory belongs to another database, so that it cannot serve. */
  public boolean isForeign(Announce node) {
    return topology.stamp().isForeignTo(node.stored());
  }

  /** Returns the running nodes that can host copies, ordered by name. */
  public List<Announce> availableNodes(long nowMs) {
    return nodes.values().stream()
        .filter(node -> node.isFresh(nowMs) && !isForeign(node.announce()))
        .map(Member::announce)
        .toList();
  }

  /** Returns whether the node may receive copies: it is a member, or is treated as one. */
  public boolean isAdmitted(String name, long nowMs) {
    Member node = nodes.get(name);
    return node != null
        && (membership(node).filter(member -> !member.state().isRemoved()).isPresent()
            || nowMs - node.firstSeenMs() >= JOIN_TIMEOUT_MS
            || holdsCopies(node));
  }

  /** Returns whether a node has appeared in a running cluster and waits to be admitted. */
  public boolean isAwaitingAdmission(String name, long nowMs) {
    Member node = nodes.get(name);
    return node != null && node.firstSeenMs() >= firstTopologyMs && !isAdmitted(name, nowMs);
  }

  private boolean holdsCopies(Member node) {
    return !topology.shardsOn(node.announce().name()).isEmpty();
  }

  /** Returns the current and former members of all roles. */
  public Collection<KnownMember> membership() {
    return membership.values();
  }

  public Optional<KnownMember> membership(Endpoint control) {
    return Optional.ofNullable(membership.get(control));
  }

  /** Returns the membership of this incarnation; empty until it has joined. */
  public Optional<KnownMember> membership(Member process) {
    return membership(process.announce().from()).filter(it -> it.matches(process.announce()));
  }

  /** Returns the nodes, ordered by name. */
  public Collection<Member> nodes() {
    return nodes.values();
  }

  /** Returns the proxies, ordered by name. */
  public Collection<Member> proxies() {
    return proxies.values();
  }

  /** Returns the outages in the last heartbeats of the running proxies. */
  public Stream<Outage> outages(long nowMs) {
    return proxies.values().stream()
        .filter(proxy -> proxy.isFresh(nowMs))
        .flatMap(proxy -> proxy.announce().notices().service().outages().stream());
  }

  public Optional<Member> node(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  Optional<Member> proxy(String name) {
    return Optional.ofNullable(proxies.get(name));
  }
}
