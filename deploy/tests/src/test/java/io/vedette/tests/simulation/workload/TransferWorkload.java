package io.vedette.tests.simulation.workload;

import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Moves a fixed set of durable items between keys. Under every policy, each item must end in
 * exactly one key: anything else is half of a transfer.
 */
public final class TransferWorkload implements SimWorkload {
  private final Scheduler scheduler;
  private final History history;
  private final List<String> keys;
  private final List<String> items;
  private final BiFunction<String, String, List<List<String>>> transfer;
  private final List<SimOperation> snapshots = new ArrayList<>();
  private long firstTransferUs = Long.MAX_VALUE;

  private TransferWorkload(
      Scheduler scheduler,
      History history,
      List<String> keys,
      List<String> items,
      BiFunction<String, String, List<List<String>>> transfer) {
    this.scheduler = scheduler;
    this.history = history;
    this.keys = keys;
    this.items = items;
    this.transfer = transfer;
  }

  /** One list that RENAME moves between three names. */
  public static TransferWorkload renames(Scheduler scheduler, History history) {
    return renames(scheduler, history, SimWorkload.keyNames("name", 3, scheduler.random()));
  }

  public static TransferWorkload renames(Scheduler scheduler, History history, List<String> keys) {
    return new TransferWorkload(
        scheduler,
        history,
        keys,
        List.of("token"),
        (from, to) -> List.of(List.of("RENAME", from, to)));
  }

  /** Fewer items than lists, so that BLMOVE often blocks. */
  public static TransferWorkload moves(Scheduler scheduler, History history) {
    return moves(scheduler, history, SimWorkload.keyNames("ring", 5, scheduler.random()));
  }

  public static TransferWorkload moves(Scheduler scheduler, History history, List<String> keys) {
    return new TransferWorkload(
        scheduler,
        history,
        keys,
        List.of("a", "b", "c", "d"),
        (from, to) -> List.of(QueueWorkload.randomMove(from, to, scheduler.random())));
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public List<List<String>> initialData() {
    return IntStream.range(0, items.size())
        .mapToObj(i -> List.of("RPUSH", keys.get(i), items.get(i)))
        .toList();
  }

  @Override
  public void start(SimRespConnection connection, Runnable done) {
    if (scheduler.random().nextInt(6) == 0) {
      List<List<String>> reads = keys.stream().map(k -> List.of("LRANGE", k, "0", "-1")).toList();
      snapshots.add(
          history.send(
              connection, SimRespConnection.transaction(reads), List.of(), _ -> done.run()));
    } else {
      firstTransferUs = Math.min(firstTransferUs, scheduler.nowUs());
      List<String> pair = scheduler.pick(keys, 2);
      history.send(connection, transfer.apply(pair.get(0), pair.get(1)), pair, _ -> done.run());
    }
  }

  @Override
  public void check(Map<String, List<String>> lists, boolean isLossless) {
    List<List<String>> content = keys.stream().map(lists::get).toList();
    if (!hasEachItemOnce(content)) {
      reportTorn(keys + " hold " + content + " instead of " + items);
      return;
    }
    for (SimOperation snapshot : snapshots) {
      if (isLossless && snapshot.outcome() == SimOutcome.EXECUTED) {
        List<List<String>> read =
            snapshot.reply().items().stream().map(SimRespConnection::texts).toList();
        if (!hasEachItemOnce(read)) {
          history.report(SimViolation.Kind.NOT_SERIALIZABLE, snapshot + " read " + read);
        }
      }
    }
  }

  @Override
  public void checkBackup(Map<String, List<String>> lists, boolean isLossless) {
    List<List<String>> content = keys.stream().map(lists::get).toList();
    if (!hasEachItemOnce(content)) {
      reportTorn("a backup has " + keys + " = " + content);
    }
  }

  /** The content does not show which transfer was torn, so any of them may be the cause. */
  private void reportTorn(String detail) {
    if (!history.mayBeTorn(keys, firstTransferUs)) {
      history.report(SimViolation.Kind.TORN_TRANSACTION, detail);
    }
  }

  private boolean hasEachItemOnce(List<List<String>> content) {
    return content.stream().flatMap(List::stream).sorted().toList().equals(items);
  }
}
