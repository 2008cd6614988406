package io.vedette.node.subsystem.replication.common;

import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.store.client.OutputBufferLimit;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The current replication settings. A changed value takes effect at its next use. Confined to the
 * shard's thread.
 */
public final class ReplicationSettings {

  /** {@code masteruser}; empty for none. */
  public String masterUser = "";

  /** {@code masterauth}; empty for none. */
  public String masterPassword = "";

  /** Maps {@code masterauth} to the password to send; cluster members may use their own. */
  public UnaryOperator<String> memberPassword = configured -> configured;

  /** {@code replica-read-only}. */
  public boolean readOnly;

  /** {@code replica-serve-stale-data}. */
  public boolean serveStaleData;

  /** {@code replica-priority}; 0: never to be promoted. */
  public int priority;

  /** {@code replica-announced}. */
  public boolean announced;

  /** {@code replica-announce-ip}; empty for the connection's address. */
  public String announceHost = "";

  /** The name of this copy's node; empty outside a cluster. */
  public String node = "";

  /** The database to which the master must belong. */
  public DatabaseCheck database = DatabaseCheck.NONE;

  /** {@code replica-announce-port}; 0 for the port that is listened on. */
  public int announcePort;

  public int listeningPort;

  /** {@code min-replicas-to-write}; 0: off. */
  public int minReplicasToWrite;

  /** {@code min-replicas-max-lag}, in milliseconds. */
  public long minReplicasMaxLagMs;

  /** {@code repl-timeout}, in milliseconds. */
  public long timeoutMs;

  /** {@code repl-ping-replica-period}, in milliseconds. */
  public long pingPeriodMs;

  /**
   * How long a snapshot waits for more replicas, whatever {@code repl-diskless-sync-delay} is.
   * Redis waits 5 s to save forks; a snapshot here costs no fork, so a short wait is enough.
   */
  public long snapshotDelayMs = 20;

  /**
   * Whether a replica fsyncs and acknowledges every batch. A relay needs that, because it cannot
   * append requests to its stream.
   */
  public boolean acknowledgesAll;

  /** Whether a relay can still receive more of its history from the archive. */
  public boolean relayMayAdvance;

  /** {@code rdbcompression}. */
  public boolean compressSnapshots;

  /** {@code client-output-buffer-limit replica}. */
  public OutputBufferLimit outputLimit;

  /** {@code repl-backlog-size}. */
  public long backlogBytes;

  /** Returns the port that this copy announces to its master. */
  public int announcedPort() {
    return announcePort > 0 ? announcePort : listeningPort;
  }

  /**
   * Returns the settings for this copy's handshake with a master.
   *
   * @param knownEpoch the epoch that the master must know; 0 accepts any
   * @param slots the slots to replicate; empty for all
   * @param historyPath the histories that this copy's data comes from; empty if it has none
   */
  public HandshakeSettings handshake(
      String runId, long knownEpoch, Optional<Replconf.Slots> slots, String historyPath) {

    String password = memberPassword.apply(masterPassword);
    return new HandshakeSettings(
        password.equals(masterPassword) ? masterUser : "",
        password,
        announcedPort(),
        announceHost,
        runId,
        node,
        knownEpoch,
        slots,
        historyPath,
        database);
  }
}
