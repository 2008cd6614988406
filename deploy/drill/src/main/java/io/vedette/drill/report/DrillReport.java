package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.fill;

import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.load.RegisterWorkload;
import io.vedette.drill.load.Write;
import io.vedette.drill.load.WriteLog;
import io.vedette.drill.load.WriteLog.Gap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The result of a single-fault drill. Durations are measured from the fault and are {@code NaN} if
 * the event was not observed.
 *
 * @param faultNanos {@link System#nanoTime} just before the fault
 * @param injectedNanos when the fault was in effect; the master accepted nothing that was sent
 *     later
 * @param detectionMs until the first sentinel considered the master down (SDOWN)
 * @param objectiveMs until the first sentinel saw a quorum agree (ODOWN)
 * @param electionMs until a leader was elected
 * @param promotionMs until the new master was announced
 * @param rejoinMs from restoring the process until all replicas were in sync; NaN if never
 * @param newMaster the shard's master at the end
 * @param atOldMaster writes of the clients that stayed connected to the old master
 * @param registers result of the linearizability check
 */
public record DrillReport(
    DrillOptions options,
    String oldMaster,
    String newMaster,
    long faultNanos,
    long injectedNanos,
    double detectionMs,
    double objectiveMs,
    double electionMs,
    double promotionMs,
    double rejoinMs,
    WriteLog viaProxy,
    WriteLog viaSentinels,
    WriteLog atOldMaster,
    RegisterWorkload.Verdict registers) {

  public static double since(long faultNanos, OptionalLong atNanos) {
    return atNanos.isPresent() ? (atNanos.getAsLong() - faultNanos) / 1e6 : Double.NaN;
  }

  /** Returns the write logs of all clients. */
  public List<WriteLog> ledgers() {
    return List.of(viaProxy, viaSentinels, atOldMaster);
  }

  /** Returns the write log of each route that clients used to reach the shard's current master. */
  public List<WriteLog> routes() {
    return Stream.of(viaProxy, viaSentinels).filter(one -> !one.pages().isEmpty()).toList();
  }

  /** Returns the time from the fault to the shard's first acknowledged write on its new master. */
  public double firstWriteMs(WriteLog ledger) {
    OptionalLong promoted =
        Double.isNaN(promotionMs)
            ? OptionalLong.empty()
            : OptionalLong.of(faultNanos + Math.round(promotionMs * 1e6));
    return since(faultNanos, ledger.firstAfterFault(options.shard(), injectedNanos, promoted));
  }

  /** Returns whether the fault affects the masters of other shards too, by design. */
  public boolean coversAllShards() {
    return options.fault() == MasterFault.LOSE_ZONE;
  }

  /**
   * Returns the time from the fault until every shard has acknowledged a write through the proxy.
   */
  public double lastShardMs() {
    return since(faultNanos, viaProxy.lastShardAfterFault(injectedNanos));
  }

  /** The longest span without an acknowledged write of the shard. */
  public double longestStallMs(WriteLog ledger) {
    return ledger.longestGap(options.shard(), faultNanos).map(Gap::ms).orElse(Double.NaN);
  }

  /** Returns how long the clients could not write, which the drill compares with its target. */
  public double outageMs(WriteLog ledger) {
    double firstMs = firstWriteMs(ledger);
    return options.fault().isJudgedByPause() && !Double.isNaN(firstMs)
        ? longestStallMs(ledger)
        : firstMs;
  }

  /** Returns the acknowledged writes per second of all clients before the fault. */
  public long rateBeforeFault() {
    return rateUntil(faultNanos);
  }

  /** Returns the acknowledged writes per second of all clients over the whole drill. */
  public long overallRate() {
    return rateUntil(writes().mapToLong(write -> write.endNanos).max().orElse(faultNanos));
  }

  private long rateUntil(long endNanos) {
    long startNanos = writes().mapToLong(write -> write.startNanos).min().orElse(endNanos);
    long count =
        writes().filter(write -> write.acknowledged() && write.endNanos <= endNanos).count();
    return Math.round(count * 1e9 / Math.max(1, endNanos - startNanos));
  }

  private Stream<Write> writes() {
    return ledgers().stream().flatMap(WriteLog::writes);
  }

  /** Returns why the drill failed; empty if it passed. */
  public List<String> failures() {
    List<String> failures = new ArrayList<>();
    boolean isMoved = !newMaster.equals(oldMaster);
    if (!isMoved && options.fault().requiresFailover()) {
      failures.add("no failover: " + oldMaster + " is still the master");
    }
    if (isMoved && options.fault().needsNoFailover()) {
      failures.add("unnecessary failover: " + newMaster + " is now the master");
    }
    for (WriteLog ledger : routes()) {
      if (Double.isNaN(firstWriteMs(ledger))) {
        failures.add("no write was acknowledged " + ledger.route() + " after the fault");
      }
    }
    if (coversAllShards() && Double.isNaN(lastShardMs())) {
      failures.add("a shard acknowledged no write after the fault");
    }
    for (WriteLog ledger : ledgers()) {
      if (ledger.lostReplicated() > 0) {
        failures.add(
            fill(
                "%d writes confirmed by %s were lost (%s)",
                ledger.lostReplicated(), options.confirmedBy(), ledger.route()));
      }
      if (ledger.duplicated() > 0) {
        failures.add(
            fill(
                "%d writes were applied more than once (%s)", ledger.duplicated(), ledger.route()));
      }
    }
    if (options.fault().keepsServingClients()
        && viaProxy.errors().anyMatch(WriteLog.ClientError::ofRead)) {
      failures.add("reads through the proxy failed");
    }
    if (options.fault().keepsServingClients() && viaProxy.maxErrorsOfOneClient() > 1) {
      failures.add(
          fill(
              "a proxy client saw %d errors; only its one in-flight write may fail",
              viaProxy.maxErrorsOfOneClient()));
    }
    for (String contradiction : registers.contradictions()) {
      failures.add("not linearizable: " + contradiction);
    }
    if (Double.isNaN(rejoinMs)) {
      failures.add("the old master did not rejoin as an in-sync replica");
    }
    return failures;
  }

  public boolean green() {
    return failures().isEmpty();
  }

  /** Returns the results by name, for JSON output. */
  public Map<String, Object> stats() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("drill", options.fault().command());
    json.put("shard", options.shard());
    json.put("confirmedBy", options.confirmedBy());
    json.put("verdict", green() ? "green" : "red");
    json.put("failures", failures());
    json.put("oldMaster", oldMaster);
    json.put("newMaster", newMaster);
    json.put("detectionMs", detectionMs);
    json.put("objectiveMs", objectiveMs);
    json.put("electionMs", electionMs);
    json.put("promotionMs", promotionMs);
    json.put("firstWriteTargetMs", options.firstWriteTargetMs());
    if (coversAllShards()) {
      json.put("lastShardMs", lastShardMs());
    }
    json.put("rejoinMs", rejoinMs);
    json.put("requestedRate", options.ratePerSecond());
    json.put("rateBeforeFault", rateBeforeFault());
    json.put("overallRate", overallRate());
    json.put("proxy", statsOf(viaProxy));
    json.put("sentinel", statsOf(viaSentinels));
    json.put("stayed", statsOf(atOldMaster));
    json.put("linearizability", registers.stats());
    return json;
  }

  private Map<String, Object> statsOf(WriteLog ledger) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("clients", ledger.pages().size());
    json.put("firstWriteMs", firstWriteMs(ledger));
    json.put("longestStallMs", longestStallMs(ledger));
    json.put("outageMs", outageMs(ledger));
    json.put("attempted", ledger.writes().count());
    json.put("acknowledged", ledger.acknowledged());
    json.put("waitAcknowledged", ledger.replicated());
    json.put("unknown", ledger.unknown());
    json.put("lost", ledger.lost());
    json.put("waitLost", ledger.lostReplicated());
    json.put("duplicated", ledger.duplicated());
    json.put("reads", ledger.reads());
    json.put("errors", ledger.errorsByKind());
    return json;
  }
}
