package io.vedette.protocol.status;

import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.health.ZoneView;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.GroupView;
import io.vedette.runtime.json.Document;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reply to {@code SENTINEL TOPOLOGY}: the committed topology and the known processes.
 *
 * @param epoch 0 if the sentinel has no topology
 * @param moves the running and planned slot migrations, in order
 * @param disk {@code ok}, or the reason why the sentinel cannot vote
 * @param zoneWarnings what the loss of a zone would cost
 * @param misplacedKeys the shards that hold keys of other shards, as text; absent in release 0.10,
 *     which does not check them
 */
public record ClusterDocument(
    long epoch,
    long revision,
    List<ShardEntry> shards,
    List<ProcessEntry> processes,
    List<MoveView> moves,
    String disk,
    List<MemberEntry> members,
    List<ZoneView> zones,
    List<String> zoneWarnings,
    RecoveryView recovery,
    GroupView sentinels,
    UpgradeView upgrade,
    List<String> placementRules,
    Optional<String> misplacedKeys,
    long checkedDatabaseId)
    implements Document {

  /** A shard. Its size and load are -1 until the master reports them. */
  public record ShardEntry(
      String name,
      String slots,
      long epoch,
      CopyEntry master,
      List<CopyEntry> replicas,
      long bytes,
      long commandsPerSecond)
      implements Document {
    public Stream<CopyEntry> copies() {
      return Stream.concat(Stream.of(master), replicas.stream());
    }
  }

  public record CopyEntry(String node, String ip, int port, String control, boolean isVoter)
      implements Document {}

  /**
   * A process that has sent heartbeats.
   *
   * @param isAlive whether the sentinel still receives them
   * @param silentMs how long the process has not answered the sentinel
   * @param membershipMs how long it has had its {@code membership} state
   */
  public record ProcessEntry(
      String role,
      String name,
      long pid,
      String ip,
      int port,
      String control,
      boolean isAlive,
      long silentMs,
      String release,
      FeatureLevel featureLevel,
      String membership,
      long membershipMs,
      String zone,
      List<String> warnings,
      Optional<Long> certificateDays)
      implements Document {}

  /** A current or former member of the cluster, whether or not it sends heartbeats. */
  public record MemberEntry(
      List<String> roles,
      String name,
      String control,
      String release,
      String membership,
      long membershipMs,
      String zone)
      implements Document {}

  /** A node and its embedded proxy share a name, so the role is part of the key. */
  public Stream<ProcessEntry> processes(String role, String name) {
    return processes.stream().filter(it -> it.role.equals(role) && it.name.equals(name));
  }

  public KeyPlacement placement() {
    return KeyPlacement.of(placementRules);
  }

  public boolean hasMisplacedKeys() {
    return !misplacedKeys.orElse("").isEmpty();
  }
}
