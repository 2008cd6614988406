package io.vedette.sentinel.consensus;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import java.util.List;
import java.util.Optional;

/**
 * Determines which sentinels vote. As in Raft, the newest accepted topology names them, whether or
 * not it is committed. The configuration applies only until a topology does.
 */
public final class Electorate {
  private final SentinelConfig config;
  private final VoteLedger ledger;
  private Topology offered = Topology.none();
  private SentinelGroup forced = SentinelGroup.NONE;

  public Electorate(SentinelConfig config, VoteLedger ledger) {
    this.config = config;
    this.ledger = ledger;
  }

  /** Returns the group that decides the next election. */
  public SentinelGroup group() {
    return forced.isNone() ? accepted() : forced;
  }

  /** Returns the group of the newest topology, which may not be committed. */
  public SentinelGroup accepted() {
    return newest().sentinels();
  }

  /** Returns the newest group that is known to be committed. */
  public SentinelGroup committed() {
    return (ledger.committed().isNone() ? offered : ledger.committed()).sentinels();
  }

  public List<Endpoint> voters() {
    return votersOf(group());
  }

  public List<Endpoint> votersOf(SentinelGroup group) {
    return group.isNone() ? config.sentinels() : group.voters();
  }

  public int majority() {
    return voters().size() / 2 + 1;
  }

  /**
   * Returns how many sentinels must consider a master down. If the configured quorum is a majority
   * of the configured sentinels, it stays a majority when their number changes.
   */
  public int quorum() {
    return config.quorum() == config.sentinels().size() / 2 + 1
        ? majority()
        : Math.min(config.quorum(), voters().size());
  }

  /**
   * Returns whether this sentinel may run for election. It may do so until its removal is
   * committed, because it could be the only sentinel that has accepted the removal.
   */
  public boolean isMember() {
    return voters().contains(config.control())
        || ledger.committed().sentinels().contains(config.control());
  }

  /** Sets another process's topology, which applies while this sentinel has none. */
  public void onOffered(Topology topology) {
    offered = topology;
  }

  /** Returns the topology that this sentinel would start from as a leader. */
  public Topology newest() {
    return ledger.accepted().isNone() ? offered : ledger.accepted();
  }

  /** Overrides the topology's group; {@link SentinelGroup#NONE} ends the override. */
  public void force(SentinelGroup group) {
    forced = group;
  }

  public Optional<SentinelGroup> forced() {
    return forced.isNone() ? Optional.empty() : Optional.of(forced);
  }
}
