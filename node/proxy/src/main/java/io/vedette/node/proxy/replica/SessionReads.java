package io.vedette.node.proxy.replica;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.reads.ReadSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps one client's reads from replicas consistent with its other commands. Only a client with a
 * {@code read-from} other than {@code master} has an instance.
 *
 * <p>Each command that may access data passes {@link #tryBegin}. If it goes to a shard's shared
 * upstream connection as a plain command, it also passes {@link #select}. Any other command, such
 * as a transaction, is <em>untracked</em>: it may have accessed every shard, so the client's
 * position is unknown on all of them.
 */
public final class SessionReads {
  /** The session whose reads these are. */
  public interface Client extends Requester {
    /** Returns the mode that applies to the client under a shard's settings. */
    ReadFrom readFrom(ReadSettings settings);

    /** Returns the client's write confirmation policy on a shard, or null for the default. */
    ConfirmPolicy policyAt(ShardState shard);

    UpstreamConnection sharedUpstream(ShardState shard);

    boolean hasUnanswered();

    int db();
  }

  /** What a command is allowed to do. */
  public enum Access {
    /** A read that a replica may serve. */
    REPLICA,
    /** A command for the master. */
    MASTER,
    /** A command for the master that may use a dedicated connection, as under WATCH. */
    UNTRACKED
  }

  private final ReplicaPool pool;
  private final Client client;
  private final int spread;

  /**
   * The client's read state by shard index; null for a shard that it has not used for a plain
   * command.
   */
  private ShardReads[] shards = {};

  /** The shards whose masters got commands from the current batch. */
  private final List<ShardReads> touched = new ArrayList<>();

  private Access access = Access.MASTER;
  private int readsInFlight;
  private boolean hasRead;

  /** Whether the last command has passed {@link #tryBegin} but not {@link #select}. */
  private boolean isUnselected;

  private boolean hadUntrackedCommand;

  /**
   * While this is set, a replication position that a master reports may not include an untracked
   * command, such as a transaction.
   */
  private boolean mayHaveUntrackedInFlight;

  /**
   * @param spread distributes clients over the replicas
   * @param hasUsedMasters whether the client has run commands before, here or on another proxy
   */
  public SessionReads(ReplicaPool pool, Client client, int spread, boolean hasUsedMasters) {
    this.pool = pool;
    this.client = client;
    this.spread = spread;
    this.hadUntrackedCommand = hasUsedMasters;
  }

  /**
   * Admits a command, or returns false if it must wait for the replies to all earlier ones.
   *
   * @param shard the shard of a read whose keys are all on one; otherwise null
   */
  public boolean tryBegin(Access wanted, ShardState shard) {
    settleLastCommand();
    if (!client.hasUnanswered()) {
      mayHaveUntrackedInFlight = false;
    } else if (wanted != Access.REPLICA) {
      if (readsInFlight > 0) {
        // A read must not see a write that follows it in the pipeline.
        return false;
      }
    } else if (shard != null && readsOf(shard).shouldDrainPipeline()) {
      return false;
    }
    access = wanted;
    isUnselected = true;
    hasRead |= wanted == Access.REPLICA;
    return true;
  }

  /**
   * Chooses the copy for the admitted command, or for its part on one shard.
   *
   * @return the queue to which the caller must add the read; null to send it to the master
   */
  public ShardReads select(ShardState shard) {
    if (access == Access.UNTRACKED) {
      return null;
    }
    isUnselected = false;
    ShardReads reads = readsOf(shard);
    if (access == Access.REPLICA && reads.trySelectReplica()) {
      return reads;
    }
    reads.onMasterCommand(access == Access.REPLICA);
    if (!touched.contains(reads)) {
      touched.add(reads);
    }
    return null;
  }

  /**
   * Asks each master for its replication position after the commands that were just queued for it.
   */
  public void onBatchStarted() {
    settleLastCommand();
    for (int i = 0; i < touched.size(); i++) {
      requestPosition(touched.get(i));
    }
    touched.clear();
  }

  /** Records that a command may run, or has run, on shards other than the selected ones. */
  public void onUntrackedCommand() {
    hadUntrackedCommand = true;
    mayHaveUntrackedInFlight = true;
    for (ShardReads reads : shards) {
      if (reads != null) {
        reads.forgetPosition();
      }
    }
  }

  private void settleLastCommand() {
    if (isUnselected) {
      isUnselected = false;
      onUntrackedCommand();
    }
  }

  /**
   * Asks the master for its replication position, but only if the client may read from a replica. A
   * client that only writes is spared the extra request.
   */
  void requestPosition(ShardReads reads) {
    if (hasRead && !mayHaveUntrackedInFlight && reads.prefersReplica()) {
      reads.requestPosition();
    }
  }

  private ShardReads readsOf(ShardState shard) {
    int index = shard.index();
    if (index >= shards.length) {
      shards = Arrays.copyOf(shards, index + 1);
    }
    if (shards[index] == null || shards[index].shard() != shard) {
      shards[index] = new ShardReads(this, pool, shard, !hadUntrackedCommand);
    }
    return shards[index];
  }

  void onReadsInFlightChanged(int change) {
    readsInFlight += change;
  }

  Client client() {
    return client;
  }

  int spread() {
    return spread;
  }
}
