package io.vedette.node.subsystem.control;

import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.dispatch.ScriptScheduler;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Voters;
import io.vedette.runtime.state.ProtocolState;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a master whose script has written and then exceeded {@code script-timeout-ms}. The
 * master keeps its data until the sentinels have appointed another one. Confined to the shard's
 * thread.
 *
 * <pre>
 * SERVING --script is overdue--> OVERDUE --enough voters have every write--> RESIGNING
 * OVERDUE, RESIGNING --script ends, or is discarded under a new master--> SERVING
 * </pre>
 */
public final class ScriptFailover implements Subsystem {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private enum State implements ProtocolState<State> {
    SERVING,
    OVERDUE,
    RESIGNING;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case SERVING -> true;
        case OVERDUE -> this == SERVING;
        case RESIGNING -> this == OVERDUE;
      };
    }
  }

  private final ScriptScheduler scripts;
  private final ControlSubsystem control;
  private final Replication replication;
  private final ShardClock clock;
  private State state = State.SERVING;

  /** The voters that have every write from before the overdue script. */
  private List<String> successors = List.of();

  public ScriptFailover(
      ScriptScheduler scripts,
      ControlSubsystem control,
      Replication replication,
      ShardClock clock) {
    this.scripts = scripts;
    this.control = control;
    this.replication = replication;
    this.clock = clock;
  }

  @Override
  public void tick() {
    Optional<String> script = scripts.overdueScript();
    if (script.isEmpty()) {
      transitionTo(State.SERVING);
      return;
    }
    if (state == State.SERVING) {
      LOG.warn("Cannot kill a script that has written: {}", script.get());
      transitionTo(State.OVERDUE);
    }
    if (state == State.OVERDUE) {
      control.control().shard().map(Shard::voters).ifPresent(this::resignIfReplaceable);
    }
    Optional<Shard> next = control.deferredShard();
    if (next.isPresent() && control.control().tryResign(next.get())) {
      discardScript(next.get().master());
    }
  }

  private void resignIfReplaceable(Voters voters) {
    successors =
        replication.replicas().attached().stream()
            .filter(it -> it.isGood(IsolationDetector.MAX_ACK_AGE_MS, clock.monotonicMs()))
            .filter(it -> it.appliedOffset() >= replication.writtenOffset())
            .map(ReplicaProgress::node)
            .filter(voters::contains)
            .distinct()
            .toList();
    if (successors.size() >= voters.half()) {
      LOG.warn(
          "Giving up the lease of {}, so that a replica takes over", control.control().shardName());
      transitionTo(State.RESIGNING);
    }
  }

  private void discardScript(String master) {
    LOG.warn("Discarding the script and the data in memory; resyncing from {}", master);
    // With an unknown shared history, the copy preserves its files.
    long sharedBytes =
        successors.contains(master) ? replication.offset() : ReplicationHistory.UNKNOWN;
    replication.releaseData(sharedBytes, scripts::abort);
    transitionTo(State.SERVING);
    control.takeDeferred();
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
    control.setSilent(state == State.RESIGNING);
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.REPLICATION) {
      scripts.overdueScript().ifPresent(script -> out.text("overdue_script", script));
    }
  }
}
