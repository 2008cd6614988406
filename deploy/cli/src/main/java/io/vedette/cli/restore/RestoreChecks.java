package io.vedette.cli.restore;

import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.destination.TargetLimits;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.resp.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/** The checks of a restore's target. They change nothing. */
final class RestoreChecks {
  /** A value is copied while it is parsed, serialized and sent. */
  private static final int HEAP_PER_VALUE_BYTE = 5;

  /** The buffer of a serialized value is one array, which grows by doubling. */
  private static final int MAX_VALUE_BYTES = Integer.MAX_VALUE - (1 << 20);

  private static final String UNDEFINED_VARIABLE = "vedette_restore_check";

  private RestoreChecks() {}

  /** Requires a target that accepts writes to all keys. */
  static void requireWholeDatabase(ReconnectingClient target) {
    if ("proxy".equals(target.info("server").get("vedette_role"))) {
      return;
    }
    // Only nodes have the directive cluster-clients.
    if ("1".equals(target.info("cluster").get("cluster_enabled"))
        || !target.call("CONFIG", "GET", "cluster-clients").items().isEmpty()) {
      throw new ClusterException(
          target.endpoint()
              + " is one shard of a cluster; --to requires a proxy or a standalone server");
    }
    if ("slave".equals(target.info("replication").get("role"))) {
      throw new ClusterException(target.endpoint() + " is a replica; restore into its master");
    }
  }

  static void requireDatabases(ReconnectingClient target, RestorePlan plan) {
    int highest = (int) plan.max(survey -> survey.highestDatabase);
    if (target.ask(highest, List.of(List.of("DBSIZE"))).getFirst()
        instanceof Reply.Failure(String message)) {
      throw ClusterException.format(
          "%s rejected database %d, which has keys in the backup (check its databases"
              + " directive): %s",
          target.endpoint(), highest, message);
    }
  }

  /**
   * Requires that the target can load each library. FUNCTION LOAD has no dry run, so the library is
   * followed by a statement that always fails, and the target keeps the libraries that it has.
   *
   * @param libraries the source code, by name
   */
  static void requireLibraries(ReconnectingClient target, Map<String, String> libraries) {
    libraries.forEach((name, source) -> {
      // A full target refuses the command until its data is deleted.
      if (target.call("FUNCTION", "LOAD", "REPLACE", dryRun(source))
              instanceof Reply.Failure failure
          && !failure.text().contains(UNDEFINED_VARIABLE)
          && !failure.is(ErrorCode.OOM)) {
        throw new ClusterException(
            target.endpoint()
                + " cannot load the function library '"
                + name
                + "' (to restore only the keys, use --match '*'): "
                + failure.text());
      }
    });
  }

  /** Wraps the code in a function, because it may end with a return statement. */
  private static String dryRun(String source) {
    int code = source.indexOf('\n') + 1;
    return source.substring(0, code)
        + "(function(...) "
        + source.substring(code)
        + "\nend)() return "
        + UNDEFINED_VARIABLE
        + ".x";
  }

  static void requireValueSizes(TargetLimits limits, RestorePlan plan) {
    long stringBytes = plan.max(survey -> survey.longestStringBytes);
    if (stringBytes > limits.maxArgumentBytes()) {
      throw ClusterException.format(
          "the backup has a string of %,d bytes; raise proto-max-bulk-len on the target",
          stringBytes);
    }
    long valueBytes = plan.max(survey -> survey.largestValueBytes);
    if (valueBytes > MAX_VALUE_BYTES) {
      throw new ClusterException(
          "the backup has a value of 2 GB or more, which restore cannot send; load the file with"
              + " 'vedette server' instead");
    }
    if (valueBytes * HEAP_PER_VALUE_BYTE > Runtime.getRuntime().maxMemory()) {
      throw ClusterException.format(
          "the backup has a value of %,d bytes; set VEDETTE_JVM_OPTS=-Xmx%dg",
          valueBytes, (valueBytes * HEAP_PER_VALUE_BYTE >> 30) + 2);
    }
  }

  /** Requires room for the restored keys, counting the memory of the keys that they replace. */
  static void requireMemory(
      List<MemoryBudget> budgets, RestorePlan plan, RestoreOptions options, ExistingData existing) {
    Optional<String> shortage;
    if (options.pattern().isEmpty()) {
      shortage =
          findShortage(budgets.stream().map(MemoryBudget::emptied).toList(), plan::memoryBytes);
    } else {
      shortage = findShortage(budgets, plan::memoryBytes);
      if (shortage.isPresent()) {
        long[] freedBytes = existing.matchingBytes();
        shortage = findShortage(budgets, slot -> plan.memoryBytes(slot) - freedBytes[slot]);
      }
    }
    if (shortage.isPresent()) {
      throw new ClusterException(
          "the backup does not fit: "
              + shortage.get()
              + "; raise maxmemory, add nodes, or use --skip-memory-check");
    }
  }

  private static Optional<String> findShortage(
      List<MemoryBudget> budgets, IntToLongFunction growthBytes) {
    return budgets.stream().flatMap(one -> one.findShortage(growthBytes).stream()).findFirst();
  }
}
