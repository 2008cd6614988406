package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.node.subsystem.replication.common.Takeover;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.state.ProtocolState;
import java.util.Optional;

/**
 * Implements FAILOVER, in which a master hands its role to a replica without losing writes.
 *
 * <pre>
 * NONE --start--> WAITING (writes pause until the replica is in sync)
 * WAITING --replica in sync, or timeout with FORCE--> TAKING_OVER (this copy follows it)
 * WAITING --ABORT, or timeout--> NONE (writes resume)
 * TAKING_OVER --link up--> NONE (as a replica)
 * TAKING_OVER --link lost, or ABORT--> NONE (as the master again)
 * </pre>
 *
 * <p>Confined to the shard's thread.
 */
public final class ManualFailover implements Takeover {
  /** Changes the role of the copy. */
  public interface RoleChanges {
    void becomeMaster(long epoch);

    void follow(Endpoint master, long epoch, long nowMs);
  }

  private enum State implements ProtocolState<State> {
    NONE("no-failover"),
    WAITING("waiting-for-sync"),
    TAKING_OVER("failover-in-progress");

    private final String infoName;

    State(String infoName) {
      this.infoName = infoName;
    }

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case NONE -> next == WAITING;
        case WAITING -> next == TAKING_OVER || next == NONE;
        case TAKING_OVER -> next == NONE;
      };
    }
  }

  private static final long NEVER = Long.MAX_VALUE;
  private static final long ACK_REQUEST_INTERVAL_MS = 50;

  /**
   * The arguments of FAILOVER.
   *
   * @param target the replica to promote; empty for the first one in sync
   * @param force whether to promote it at the timeout even if it is behind
   * @param timeoutMs 0 for no limit
   */
  public record Request(Optional<Endpoint> target, boolean force, long timeoutMs) {}

  private final ReplicationState copy;
  private final ConnectedReplicas replicas;
  private final ReplicationPort port;
  private final RoleChanges roles;
  private State state = State.NONE;
  private boolean writesPaused;
  private Request request;
  private long deadlineMs;
  private long nextAckRequestMs;

  public ManualFailover(
      ReplicationState copy, ConnectedReplicas replicas, ReplicationPort port, RoleChanges roles) {
    this.copy = copy;
    this.replicas = replicas;
    this.port = port;
    this.roles = roles;
  }

  /** Whether a master accepts no writes for now; clients with a write wait meanwhile. */
  public boolean pausesWrites() {
    return writesPaused;
  }

  private void pauseWrites(boolean paused) {
    boolean resumed = writesPaused && !paused;
    writesPaused = paused;
    if (resumed) {
      port.resumeWrites();
    }
  }

  /** Starts the failover, unless that is refused. */
  public Optional<Refusal> start(Request asked, long nowMs) {
    if (state != State.NONE) {
      return Optional.of(Refusal.of(ErrorCode.ERR, "FAILOVER already in progress."));
    }
    if (copy.isReplica()) {
      return Optional.of(
          Refusal.of(ErrorCode.ERR, "FAILOVER is not valid when server is a replica."));
    }
    if (replicas.attached().isEmpty()) {
      return Optional.of(Refusal.of(ErrorCode.ERR, "FAILOVER requires connected replicas."));
    }
    if (asked.target().isPresent()) {
      ReplicaProgress target = find(asked.target().get());
      if (target == null) {
        return Optional.of(
            Refusal.of(ErrorCode.ERR, "FAILOVER target HOST and PORT is not a replica."));
      }
      if (target.state() != ReplicaProgress.State.ONLINE) {
        return Optional.of(Refusal.of(ErrorCode.ERR, "FAILOVER target replica is not online."));
      }
    }
    request = asked;
    transitionTo(State.WAITING);
    deadlineMs = asked.timeoutMs() == 0 ? NEVER : nowMs + asked.timeoutMs();
    pauseWrites(true);
    port.requestTick(0);
    return Optional.empty();
  }

  /** Aborts the failover, unless that is refused. */
  public Optional<Refusal> abort() {
    if (state == State.NONE) {
      return Optional.of(Refusal.of(ErrorCode.ERR, "No failover in progress."));
    }
    end();
    return Optional.empty();
  }

  private void end() {
    boolean following = state == State.TAKING_OVER;
    transitionTo(State.NONE);
    if (following) {
      roles.becomeMaster(copy.epoch());
    }
    pauseWrites(false);
  }

  public void tick(long nowMs) {
    if (state != State.WAITING) {
      return;
    }
    ReplicaProgress ready = ready();
    boolean hasTimedOut = nowMs >= deadlineMs;
    if (ready == null && hasTimedOut && request.force()) {
      ready = find(request.target().orElseThrow());
    }
    if (ready != null) {
      transitionTo(State.TAKING_OVER);
      Endpoint target = new Endpoint(ready.host(), ready.listeningPort());
      roles.follow(target, copy.epoch(), nowMs);
    } else if (hasTimedOut) {
      end();
    } else if (nowMs >= nextAckRequestMs) {
      nextAckRequestMs = nowMs + ACK_REQUEST_INTERVAL_MS;
      replicas.requestAcks();
      port.requestTick(ACK_REQUEST_INTERVAL_MS);
    }
  }

  /** Returns an eligible replica that has all writes, or null. */
  private ReplicaProgress ready() {
    for (ReplicaProgress replica : replicas.attached()) {
      boolean wanted = request.target().isEmpty() || isAt(replica, request.target().get());
      if (wanted
          && replica.state() == ReplicaProgress.State.ONLINE
          && replica.listeningPort() > 0
          && replica.appliedOffset() >= copy.log().offset()) {
        return replica;
      }
    }
    return null;
  }

  private ReplicaProgress find(Endpoint endpoint) {
    for (ReplicaProgress replica : replicas.attached()) {
      if (isAt(replica, endpoint)) {
        return replica;
      }
    }
    return null;
  }

  private static boolean isAt(ReplicaProgress replica, Endpoint endpoint) {
    return replica.host().equals(endpoint.host()) && replica.listeningPort() == endpoint.port();
  }

  @Override
  public void onLinkUp() {
    if (state == State.TAKING_OVER) {
      transitionTo(State.NONE);
      pauseWrites(false);
    }
  }

  @Override
  public void onLinkLost() {
    if (state == State.TAKING_OVER) {
      end();
    }
  }

  @Override
  public boolean isTakingOver() {
    return state == State.TAKING_OVER;
  }

  /** Returns the state's name in INFO. */
  public String infoName() {
    return state.infoName;
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
