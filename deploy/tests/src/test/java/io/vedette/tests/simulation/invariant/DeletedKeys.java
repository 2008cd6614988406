package io.vedette.tests.simulation.invariant;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates and deletes short-lived keys, which must never return. The lists of the other workloads
 * are rarely deleted, so a copy of their newer values hides an outdated one.
 */
final class DeletedKeys {
  /** The final checks count the keys of database 0, and a lost command leaves a key behind. */
  private static final int DATABASE = 1;

  private static final int LIFETIME_US = 30_000;

  /** The keys whose deletion was acknowledged, by the key whose slot they share. */
  private final Map<String, List<String>> deleted = new HashMap<>();

  private int lastNumber;

  /** Runs the life of a new key in the slot of the given key, and then closes the connection. */
  void createAndDelete(SimProcess client, SimRespConnection connection, String neighbor) {
    String key = "{" + neighbor + "}" + ++lastNumber;
    connection.send(
        List.of(List.of("SELECT", Integer.toString(DATABASE)), List.of("SET", key, "1")),
        _ -> client.schedule(LIFETIME_US, () -> delete(connection, key, neighbor)));
  }

  private void delete(SimRespConnection connection, String key, String neighbor) {
    connection.send(
        List.of(List.of("DEL", key)),
        replies -> {
          if (replies.getFirst().equals(new Reply.Number(1))) {
            deleted.computeIfAbsent(neighbor, _ -> new ArrayList<>()).add(key);
          }
          connection.close();
        });
  }

  /** Checks a copy of the shard that owns the neighbor. */
  void check(CopyInspector copy, String neighbor) {
    for (String key : deleted.getOrDefault(neighbor, List.of())) {
      require(
          !copy.hasKey(DATABASE, key),
          "%s could be elected, but has the deleted key %s",
          copy,
          key);
    }
  }
}
