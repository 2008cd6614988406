package io.vedette.protocol.health;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of problem. Causes come before their usual effects, and problems are listed in this
 * order. Alert rules depend on the names, and the runbook has an entry for each.
 */
public enum ProblemCode {
  DISK_FAILED(Severity.CRITICAL, "free space, repair the disk, or replace the node"),
  SENTINEL_DISK_FAILED(Severity.CRITICAL, "free space on the sentinel's disk, or repair it"),
  COPIES_DIFFER(
      Severity.CRITICAL, "run 'vedette verify' to name the keys, and then 'verify --repair NODE'"),
  SCRIPT_TIMEOUT(
      Severity.CRITICAL,
      "if no replica takes over, send SHUTDOWN NOSAVE to the master and start its node again"),
  SCRIPT_BUSY(
      Severity.CRITICAL,
      "wait for the script, or send SCRIPT KILL or FUNCTION KILL to a proxy if it has not written"),
  FILES_DAMAGED(
      Severity.WARNING,
      "wait for the resync; if no master is elected, run 'vedette recover', or stop the node"
          + " and repair the files"),
  SAVE_FAILED(
      Severity.WARNING,
      "free space, or let the process's user write to the file and its directory; the process retries"),
  CERTIFICATE_EXPIRED(Severity.CRITICAL, CertificateRenewal.REMEDY),
  PROCESS_DOWN(
      Severity.WARNING,
      "start or resume the process, or repair its network; if it is gone for good, remove it with 'vedette leave'"),
  PROCESS_STUCK(Severity.WARNING, "read the log of the process, and restart it"),
  PROCESS_REFUSED(Severity.WARNING, "correct the release, name or directory of the process"),
  NO_QUORUM(Severity.CRITICAL, "start the stopped sentinels, or repair their network"),
  NO_FAILOVER(
      Severity.WARNING,
      "start the sentinels, or repair their network; restart no node until then, or its shards stop"),
  NO_TOPOLOGY(Severity.CRITICAL, "start all nodes and sentinels, and open their control ports"),
  ELECTION_BLOCKED(
      Severity.CRITICAL, "start the shard's nodes, and wait until they have loaded their data"),
  MASTER_CUT_OFF(Severity.CRITICAL, "repair the network"),
  NO_MAJORITY(Severity.CRITICAL, "start the nodes of the replicas"),
  TOO_FEW_COPIES(Severity.CRITICAL, "add replicas"),
  SITE_FENCED(
      Severity.WARNING,
      "direct the clients to the promoted site, and run 'vedette standby rejoin'"),
  NO_MASTER(Severity.CRITICAL, "wait for the failover"),
  WRITES_PAUSED(Severity.WARNING, "wait, or send CLIENT UNPAUSE to the master"),
  WRITES_REFUSED(Severity.CRITICAL, "look up the error in the runbook"),
  NO_PROXY(Severity.CRITICAL, "start a proxy"),
  COMMANDS_FAILING(
      Severity.CRITICAL,
      "solve the other problems first; then look up the error in the runbook, or send SLOWLOG GET"),
  DISK_SLOW(
      Severity.WARNING,
      "reduce the other load on the disk, or use a faster one; after a repair, wait 30 s"),
  DISK_SPACE_LOW(Severity.WARNING, "free space on the disk of the node's 'dir', or enlarge it"),
  REPLICA_EXCLUDED(Severity.WARNING, "start the replica's node, or repair its disk or network"),
  REPLICA_SYNCING(Severity.WARNING, "wait until the replica has caught up"),
  AOF_INCOMPLETE(
      Severity.WARNING,
      "wait until the files are complete, and start any stopped nodes and sentinels"),
  REPLICA_MISSING(Severity.WARNING, "start or add nodes; if they run, read the replica's log"),
  SENTINEL_JOINING(Severity.WARNING, "open the control ports"),
  SENTINEL_TILT(Severity.WARNING, "check the load and the clock of the host"),
  SENTINEL_CPU_LIMIT(Severity.WARNING, "raise the sentinel's CPU limit to 250m or more"),
  MISPLACED_KEYS(
      Severity.WARNING,
      "run 'vedette reshard' again to list the keys, and move them to their shards"),
  MIGRATION_STALLED(Severity.WARNING, "remove the cause, or run 'vedette reshard --cancel'"),
  DATA_LOSS(Severity.WARNING, "to clear this, run 'vedette recover --acknowledge'"),
  BACKUP_FAILING(Severity.WARNING, "check backup-destination and the sentinel's log"),
  NO_PRIMARY(Severity.CRITICAL, "run 'vedette status' on both sites"),
  STANDBY_FAILING(Severity.WARNING, "run 'vedette status' on both sites"),
  ZONE_AT_RISK(Severity.WARNING, "run nodes and sentinels in three zones"),
  CERTIFICATE_EXPIRING(Severity.WARNING, CertificateRenewal.REMEDY),
  SETTINGS_DIFFER(
      Severity.WARNING,
      "give the files the same value and restart the changed processes, or send CONFIG SET to a proxy"),
  CONFIGURATION(Severity.WARNING, "correct the setting"),
  NO_HEARTBEATS(
      Severity.WARNING, "open the control ports, and compare control-secret-file and database"),
  PROBE_FAILED(
      Severity.WARNING,
      "solve the other problems first; then check the network, --cacert, and the process's 'requirepass'"),
  UNCLASSIFIED(
      Severity.WARNING, "use the same release for this tool and all processes to get a code");

  private final Severity severity;
  private final String remedy;

  ProblemCode(Severity severity, String remedy) {
    this.severity = severity;
    this.remedy = remedy;
  }

  /** Returns {@link #UNCLASSIFIED} for a code of a later release. */
  public static ProblemCode parse(String text) {
    return Arrays.stream(values())
        .filter(code -> code.text().equals(text))
        .findAny()
        .orElse(UNCLASSIFIED);
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public Severity severity() {
    return severity;
  }

  String usualRemedy() {
    return remedy;
  }

  /** Returns a problem of this kind with the usual remedy. */
  public Problem of(String subject, String cause) {
    return of(subject, cause, "");
  }

  /** Returns a problem of this kind. An empty remedy selects the usual one. */
  public Problem of(String subject, String cause, String specificRemedy) {
    return new Problem(
        this, subject, cause, specificRemedy.isEmpty() ? remedy : specificRemedy, Optional.empty());
  }
}
