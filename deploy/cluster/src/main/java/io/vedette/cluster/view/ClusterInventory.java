package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.ProcessRole;
import java.util.List;
import java.util.Optional;

/**
 * The processes of a cluster and the credentials for connecting to them.
 *
 * @param shards the configured number of shards
 * @param replicas replicas per shard, not counting the master
 */
public record ClusterInventory(
    int shards, int replicas, List<Entry> processes, ClientAccess access) {

  /** The state of a process, as known without querying it. */
  public enum Condition {
    RUNNING("running"),
    /** Suspended by a signal. */
    STOPPED("is suspended by a signal"),
    ENDED("has exited; run 'vedette up' to restart it"),
    /** No sentinel can reach the process. */
    SILENT("is unreachable from all sentinels");

    private final String text;

    Condition(String text) {
      this.text = text;
    }

    /** Returns a phrase that follows the process's name in a message. */
    String text() {
      return text;
    }
  }

  /**
   * A process.
   *
   * @param address its RESP address; a node's copies use consecutive ports from there
   * @param http its HTTP address, if known
   * @param pid the process ID on its own host
   */
  public record Entry(
      ProcessRole role,
      String name,
      Address address,
      Optional<Address> http,
      long pid,
      Condition condition) {
    Entry withHttp(Optional<Address> newHttp) {
      return new Entry(role, name, address, newHttp, pid, condition);
    }

    /** Returns whether the process is running or suspended. */
    public boolean isAlive() {
      return condition == Condition.RUNNING || condition == Condition.STOPPED;
    }
  }

  public ClusterInventory {
    processes = List.copyOf(processes);
  }

  /**
   * Fetches the inventory from the sentinels.
   *
   * @param sentinels the addresses to query; one reply is enough
   * @throws io.vedette.cluster.ClusterException if no sentinel returns an inventory
   * @throws io.vedette.cluster.NoSentinelReachableException if no sentinel is reachable
   */
  public static ClusterInventory of(List<Address> sentinels, ClientAccess access) {
    return ClusterSurvey.through(sentinels, access).inventory();
  }

  ClusterInventory withReplicas(int newReplicas) {
    return new ClusterInventory(shards, newReplicas, processes, access);
  }

  public List<Entry> members(ProcessRole role) {
    return processes.stream().filter(one -> one.role() == role).toList();
  }

  /** Returns the addresses of the Sentinel API. */
  public List<Address> sentinels() {
    return members(ProcessRole.SENTINEL).stream().map(Entry::address).toList();
  }
}
