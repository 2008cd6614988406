package io.vedette.sentinel.config;

import io.vedette.control.message.ExternalAddress;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Objects;

/**
 * The configuration of one sentinel. See {@link AgreedSetting} for the values that the sentinels
 * share.
 *
 * @param name {@code sentinel-1}, ...
 * @param database name of the database
 * @param id 40 hex digits, stable across restarts
 * @param incarnation random number that identifies this run of the process
 * @param pid operating system process id
 * @param control this sentinel's control address
 * @param api address of its Sentinel API
 * @param external the address at which clients reach the API through a port mapping
 * @param sentinels control addresses of the first contacts, including this sentinel. They are the
 *     voters until a topology names others
 * @param quorum sentinels that must consider a master down before a failover, at least 1;
 *     appointing a new master always needs a majority as well
 * @param nodes nodes that must announce themselves before the initial placement
 * @param shards number of shards in the initial placement
 * @param replicas replicas per shard, fewer than nodes
 * @param downAfterMs silence after which a copy is subjectively down; also the lease duration
 * @param failoverTimeoutMs time after which a failover is aborted and retried
 * @param spreadAfterMs how long the cluster must be healthy before masters are rebalanced; 0: never
 * @param replaceAfterMs how long a copy must be down before it is replaced on another node; 0:
 *     never
 * @param balanceAfterMs how long shards must be unbalanced before slots move automatically; 0:
 *     never
 * @param uncleanElectionAfterMs how long a shard waits for copies that may hold newer data; 0: for
 *     ever
 * @param majorityElectionAfterMs how long a majority of restarted voters waits for the others; 0:
 *     for ever; {@link AgreedSetting#UNSET}: as the database has recorded
 * @param zone this sentinel's {@code availability-zone}; empty if not set
 * @param isStandby whether a cluster that this sentinel creates is a standby
 * @param placement the placement rules of a cluster that this sentinel creates
 */
public record SentinelConfig(
    String name,
    String database,
    String id,
    long incarnation,
    long pid,
    Endpoint control,
    Endpoint api,
    ExternalAddress external,
    List<Endpoint> sentinels,
    int quorum,
    int nodes,
    int shards,
    int replicas,
    int downAfterMs,
    int failoverTimeoutMs,
    int spreadAfterMs,
    int replaceAfterMs,
    int balanceAfterMs,
    int uncleanElectionAfterMs,
    int majorityElectionAfterMs,
    String zone,
    boolean isStandby,
    KeyPlacement placement) {
  public SentinelConfig {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(database, "database");
    Objects.requireNonNull(id, "id");
    sentinels = List.copyOf(sentinels);
    require(
        sentinels.contains(control),
        "'sentinels' must include this sentinel's own control address (" + control + ")");
    require(
        sentinels.stream().distinct().count() == sentinels.size(),
        "'sentinels' lists a sentinel more than once");
    require(quorum >= 1, "quorum " + quorum + " is below 1");
    require(
        quorum <= sentinels.size(),
        "quorum " + quorum + " is greater than the number of sentinels (" + sentinels.size() + ")");
    require(nodes >= 1, "nodes " + nodes + " is below 1");
    require(shards >= 1 && shards <= 16_384, "shards " + shards + " is not in 1..16384");
    require(
        replicas >= 0 && replicas < nodes,
        "replicas " + replicas + " must be less than the number of nodes (" + nodes + ")");
    require(downAfterMs >= 100, "down-after-milliseconds " + downAfterMs + " is below 100");
    require(failoverTimeoutMs >= 1_000, "failover-timeout " + failoverTimeoutMs + " is below 1000");
    require(spreadAfterMs >= 0, "spread-after-milliseconds " + spreadAfterMs + " is negative");
    require(replaceAfterMs >= 0, "replace-after-milliseconds " + replaceAfterMs + " is negative");
    require(balanceAfterMs >= 0, "balance-after-milliseconds " + balanceAfterMs + " is negative");
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new IllegalArgumentException(problem);
    }
  }

  /** How often each copy is checked: five times within down-after, at least five times a second. */
  public int checkIntervalMs() {
    return Math.min(downAfterMs / 5, 200);
  }
}
