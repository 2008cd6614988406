package io.vedette.sentinel.api;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.sentinel.backup.BackupConfig;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The API's interface to the sentinel.
 *
 * <p>Methods can be called from any thread. Callbacks run on the API's event loop and must not
 * block it.
 */
public interface SentinelControl {

  /** Applies a function to a snapshot of the current state, and passes the result to a callback. */
  default <T> void query(Function<SentinelViews, T> read, Consumer<T> answer) {
    snapshot(Optional.empty(), views -> answer.accept(read.apply(views)));
  }

  /**
   * Takes a snapshot of the current state. Naming one master omits the others, which is cheaper.
   */
  void snapshot(Optional<String> master, Consumer<SentinelViews> answer);

  /**
   * Looks up a master's address without a snapshot, because clients poll for it during a failover.
   */
  void masterAddress(String master, Consumer<Optional<Endpoint>> answer);

  /**
   * @param refusal why the node cannot be removed; empty if it can
   * @param leaving the leaving nodes, including this one
   */
  record RemovalPlan(Optional<Refusal> refusal, LeavingNodes leaving) {}

  void planRemoval(String node, Consumer<RemovalPlan> answer);

  /** Starts a planned failover of a shard. */
  void failover(String shard, Consumer<FailoverResult> answer);

  /**
   * Requests resharding.
   *
   * @param shards the new shard count, or {@link io.vedette.sentinel.placement.Resharding#SAME}
   * @param answer receives the error reply; empty if the request is accepted
   */
  void reshard(int shards, Consumer<Optional<Refusal>> answer);

  /**
   * Passes on an operator's request.
   *
   * @param answer receives the error reply; empty if the request is accepted
   */
  void submit(OperatorRequest request, Consumer<Optional<Refusal>> answer);

  /** Rebalances shard copies onto new nodes immediately. */
  void spreadCopies();

  /** Cancels all slot migrations. */
  void cancelReshard();

  /** Reopens the liveness connections to the copies of these shards. */
  void reconnect(List<String> shards);

  /**
   * Sends one command to a shard copy.
   *
   * @param protocol the RESP version of the reply
   * @param answer receives the reply, or an error that explains why there is none
   */
  void queryCopy(
      Endpoint copy, DatabaseCheck database, int protocol, byte[] command, Consumer<byte[]> answer);

  /** Sends a database-wide setting to all processes. */
  void broadcastSetting(String directive, String value);

  /** Removes a database-wide setting. Its tombstone stores the fallback value. */
  void removeSetting(String directive, String fallback);

  /** Completes when the reachable processes have the changes of settings so far. */
  CompletableFuture<Void> deliverSettings();

  /** Completes when the reachable processes have the changes of users so far. */
  CompletableFuture<Void> deliverUsers();

  /** Returns all database-wide settings, including the internal ones. */
  Map<String, String> storedSettings();

  /** Whether a change of the user {@code default} overrides a password in the files. */
  boolean isPasswordOverridden();

  /** Returns the database-wide settings that a backup stores, by directive. */
  Map<String, String> databaseSettings();

  /** Returns the problems of the cluster in this state. The result may complete on any thread. */
  CompletableFuture<List<Problem>> problems(SentinelViews views);

  /**
   * Like {@link #problems}, for the lines that describe which failures the database survives; none
   * if that is not known.
   */
  CompletableFuture<List<String>> faultTolerance(SentinelViews views);

  /** Returns the recorded changes, oldest first. */
  List<HistoryEntry> history();

  BackupConfig backupConfig();

  BackupStatus backupStatus();

  SiteStatus siteStatus();

  /** Requests a change of the site's role; returns why it is refused, or null. */
  Refusal requestSite(SiteRequest request);

  /** Returns how many milliseconds each unresponsive peer has been silent, by control address. */
  Map<Endpoint, Long> silentPeers();

  /** Shuts down the process gracefully. */
  void shutdown();
}
