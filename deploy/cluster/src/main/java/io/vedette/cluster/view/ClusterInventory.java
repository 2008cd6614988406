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

  /** What is known of a process without asking it. */
  public enum Condition {
    RUNNING("running"),
    /** By a signal: it is there, and does nothing. */
    STOPPED("is suspended by a signal"),
    ENDED("has exited; run 'vedette up' to restart it"),
    /** On another machine, perhaps: no sentinel hears it. */
    SILENT("is unreachable from all sentinels");

    private final String text;

    Condition(String text) {
      this.text = text;
    }

    /** For a sentence about the process. */
    String text() {
      return text;
    }
  }

  /**
   * One process.
   *
   * @param address where it speaks RESP; a node's copies listen there and on the ports behind it
   * @param http where it answers HTTP, if that is known
   * @param pid on its machine
   */
  public record Entry(
      ProcessRole role,
      String name,
      Address address,
      Optional<Address> http,
      long pid,
      Condition condition) {
    Entry withHttp(Optional<Address> now) {
      return new Entry(role, name, address, now, pid, condition);
    }

    /** Whether it is there, even if it does nothing. */
    public boolean isAlive() {
      return condition == Condition.RUNNING || condition == Condition.STOPPED;
    }
  }

  public ClusterInventory {
    processes = List.copyOf(processes);
  }

  /**
   * What the sentinels of a cluster know, wherever it runs.
   *
   * @param sentinels some of them, any one of which is enough
   * @throws io.vedette.cluster.ClusterException if none of these tells; the message says why
   * @throws io.vedette.cluster.NoSentinelReachableException if none of them is there, perhaps not
   *     yet
   */
  public static ClusterInventory of(List<Address> sentinels, ClientAccess access) {
    return SentinelReport.inventory(sentinels, access);
  }

  /** The same with the HTTP ports that the processes themselves tell. */
  public ClusterInventory withHttp() {
    return HttpPorts.find(this);
  }

  /** The same where each shard shall have another number of replicas. */
  ClusterInventory withReplicas(int now) {
    return new ClusterInventory(shards, now, processes, access);
  }

  /** All of one role. */
  public List<Entry> members(ProcessRole role) {
    return processes.stream().filter(one -> one.role() == role).toList();
  }

  /** Where the Sentinel API is. */
  public List<Address> sentinels() {
    return members(ProcessRole.SENTINEL).stream().map(Entry::address).toList();
  }
}
