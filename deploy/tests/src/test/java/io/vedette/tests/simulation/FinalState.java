package io.vedette.tests.simulation;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimVerification;
import io.vedette.tests.simulation.workload.History;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimViolation;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Inspects a healed and idle cluster over RESP. */
final class FinalState {
  private static final long TIMEOUT_MS = 15_000;
  private static final long POLL_MS = 200;
  private static final Pattern TABLE_SIZE =
      Pattern.compile(
          "(transaction_locks|transaction_commit_records|mem_ledger_(?:transactions|resync)):(\\d+)");

  private final SimCluster cluster;
  private final SimClients clients;
  private final History history;
  private final List<String> keys;

  FinalState(SimCluster cluster, SimClients clients, History history, List<String> keys) {
    this.cluster = cluster;
    this.clients = clients;
    this.history = history;
    this.keys = keys;
  }

  /**
   * Requires that the lock and commit record tables of all copies become empty, and that their
   * reserved memory is returned.
   */
  void checkTablesEmpty() {
    eventually(SimViolation.Kind.TABLES_NOT_EMPTY, this::findTableEntries);
  }

  private Optional<String> findTableEntries() {
    for (Shard shard : cluster.topology().shards()) {
      for (CopyLocation copy : shard.copies()) {
        String info =
            call(copy.endpoint(), List.of(List.of("INFO", "cluster", "memory"))).getFirst().text();
        List<MatchResult> sizes = TABLE_SIZE.matcher(info).results().toList();
        if (sizes.isEmpty() || sizes.stream().anyMatch(size -> !size.group(2).equals("0"))) {
          return Optional.of(shard.name() + " on " + copy.node() + ": " + info.lines().toList());
        }
      }
    }
    return Optional.empty();
  }

  /** Requires that every key accepts a write through every proxy. The content stays the same. */
  void checkKeysWritable() {
    List<List<String>> writes = new ArrayList<>();
    for (String key : keys) {
      writes.add(List.of("RPUSH", key, "probe"));
      writes.add(List.of("RPOP", key));
    }
    cluster.proxies().forEach(proxy -> requireSuccess(proxy.address(), writes));
  }

  /** Reads every key through a proxy. */
  Map<String, List<String>> readLists() {
    List<Reply> replies = requireSuccess(cluster.proxies().getFirst().address(), reads(keys));
    Map<String, List<String>> lists = new LinkedHashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      lists.put(keys.get(i), SimRespConnection.texts(replies.get(i)));
    }
    return lists;
  }

  /** Requires that every copy holds the given content of its shard's keys, and no other key. */
  void checkCopies(Map<String, List<String>> lists) {
    for (Shard shard : cluster.topology().shards()) {
      List<String> own =
          keys.stream().filter(key -> cluster.shardOf(key).name().equals(shard.name())).toList();
      long size = own.stream().filter(key -> !lists.get(key).isEmpty()).count();
      for (CopyLocation copy : shard.copies()) {
        String name = shard.name() + " on " + copy.node();
        eventually(SimViolation.Kind.REPLICA_DIFFERS, () -> findDifference(name, copy, own, lists));
        eventually(SimViolation.Kind.STRAY_KEYS, () -> findStrayKeys(name, copy, size));
      }
    }
    new SimVerification(cluster, clients)
        .findFault()
        .ifPresent(fault -> history.report(SimViolation.Kind.REPLICA_DIFFERS, fault));
  }

  private Optional<String> findDifference(
      String name, CopyLocation copy, List<String> own, Map<String, List<String>> lists) {
    List<Reply> replies = own.isEmpty() ? List.of() : call(copy.endpoint(), reads(own));
    for (int i = 0; i < own.size(); i++) {
      List<String> expected = lists.get(own.get(i));
      if (!SimRespConnection.texts(replies.get(i)).equals(expected)) {
        return Optional.of(
            name + " has " + own.get(i) + " = " + replies.get(i) + " instead of " + expected);
      }
    }
    return Optional.empty();
  }

  private Optional<String> findStrayKeys(String name, CopyLocation copy, long expectedKeys) {
    List<String> found =
        SimRespConnection.texts(call(copy.endpoint(), List.of(List.of("KEYS", "*"))).getFirst());
    return found.size() > expectedKeys
        ? Optional.of(name + " should have " + expectedKeys + " keys, but has " + found)
        : Optional.empty();
  }

  private static List<List<String>> reads(List<String> keys) {
    return keys.stream().map(key -> List.of("LRANGE", key, "0", "-1")).toList();
  }

  private void eventually(SimViolation.Kind kind, Supplier<Optional<String>> findProblem) {
    Scheduler scheduler = clients.scheduler();
    long endMs = scheduler.nowMs() + TIMEOUT_MS;
    Optional<String> problem = findProblem.get();
    while (problem.isPresent() && scheduler.nowMs() < endMs) {
      scheduler.runFor(POLL_MS);
      problem = findProblem.get();
    }
    problem.ifPresent(detail -> history.report(kind, detail));
  }

  private List<Reply> requireSuccess(Endpoint proxy, List<List<String>> commands) {
    List<Reply> replies = call(proxy, commands);
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i) instanceof Reply.Failure error) {
        throw new SimulationAborted(
            SimViolation.Kind.KEY_STAYS_LOCKED, commands.get(i) + " got " + error.message());
      }
    }
    return replies;
  }

  private List<Reply> call(Endpoint server, List<List<String>> commands) {
    SimRespConnection connection = new SimRespConnection(clients, server);
    Optional<List<Reply>> replies = connection.download(commands, TIMEOUT_MS);
    connection.close();
    return replies.orElseThrow(() ->
        new SimulationAborted(
            SimViolation.Kind.KEY_STAYS_LOCKED, server + " does not answer " + commands));
  }
}
