package io.vedette.sentinel.api;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.sentinel.backup.BackupConfig;
import io.vedette.sentinel.failover.RecoveryRequest;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
   * Checks whether a node can be removed.
   *
   * @param accepted receives the leaving nodes, including this one
   * @param rejected receives the error reply
   */
  void planRemoval(String node, Consumer<LeavingNodes> accepted, Consumer<String> rejected);

  /** Starts a planned failover of a shard. */
  void failover(String shard, Consumer<FailoverResult> answer);

  /**
   * Has the database get another number of shards.
   *
   * @param shards or {@link io.vedette.sentinel.placement.Resharding#SAME}
   * @param answer gets why it can't, code word first; empty if it begins
   */
  void reshard(int shards, Consumer<Optional<String>> answer);

  /**
   * Requests a step of recovery.
   *
   * @param answer receives the error reply; empty if the request is accepted
   */
  void recover(RecoveryRequest request, Consumer<Optional<String>> answer);

  /** Has copies spread over nodes that have joined, at once. */
  void spreadCopies();

  /** Has slots stay where they are from now on. */
  void cancelReshard();

  /** Drops and remakes the connections by which the copies of these shards are watched. */
  void reconnect(List<String> shards);

  /**
   * Asks a copy one thing.
   *
   * @param protocol RESP version of the reply
   * @param answer gets the reply, or an error that says why there is none
   */
  void queryCopy(Endpoint copy, int protocol, byte[] command, Consumer<byte[]> answer);

  /** Tells all processes of a setting that holds for the whole database. */
  void broadcastSetting(String directive, String value);

  /** Returns the database-wide settings that a backup stores, by directive. */
  Map<String, String> databaseSettings();

  BackupConfig backupConfig();

  BackupStatus backupStatus();

  /** Control addresses that do not answer this sentinel, and for how many milliseconds. */
  Map<Endpoint, Long> silentPeers();

  /** Ends the process in good order. */
  void shutdown();
}
