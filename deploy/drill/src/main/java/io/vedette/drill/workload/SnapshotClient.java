package io.vedette.drill.workload;

import io.vedette.client.Reply;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Invariants;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.Violation;
import io.vedette.drill.workload.ChaosConnection.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads a group of keys in one read-only transaction and checks an invariant on them. */
final class SnapshotClient implements ChaosClient {
  private final List<String> keys;
  private final List<List<String>> reads;
  private final Function<List<Reply>, Optional<Violation>> invariant;
  private final Findings findings;
  private Optional<Violation> previous = Optional.empty();

  private SnapshotClient(
      List<String> keys,
      Function<String, List<String>> read,
      Function<List<Reply>, Optional<Violation>> invariant,
      Findings findings) {
    this.keys = keys;
    this.reads = keys.stream().map(read).toList();
    this.invariant = invariant;
    this.findings = findings;
  }

  /** Checks the sum of the accounts' balances. */
  static SnapshotClient ofAccounts(List<String> accounts, long total, Findings findings) {
    return new SnapshotClient(
        accounts,
        key -> List.of("HGET", key, Accounts.BALANCE),
        replies -> Invariants.total(replies.stream().map(ReceiptClient::number).toList(), total),
        findings);
  }

  /** Checks that every job is in exactly one list. */
  static SnapshotClient ofJobs(List<String> lists, List<String> jobs, Findings findings) {
    return new SnapshotClient(
        lists,
        key -> List.of("LRANGE", key, "0", "-1"),
        replies ->
            Invariants.jobs(
                replies.stream().flatMap(list -> list.items().stream()).map(Reply::text).toList(),
                jobs),
        findings);
  }

  @Override
  public ChaosWorkload workload() {
    return ChaosWorkload.SNAPSHOT_READ;
  }

  @Override
  public List<String> keys() {
    return keys;
  }

  @Override
  public Optional<Outcome> step(ChaosConnection session) {
    return Optional.of(read(session).outcome());
  }

  @Override
  public boolean verify(ChaosConnection session) {
    return read(session).isConfirmed();
  }

  private Result read(ChaosConnection session) {
    Result result = session.transaction(reads);
    if (result.isConfirmed()) {
      Optional<Violation> violation = invariant.apply(result.reply().items());
      // Persistent corruption appears in every later read, so report it only once.
      if (!violation.equals(previous)) {
        violation.ifPresent(findings::add);
      }
      previous = violation;
    }
    return result;
  }
}
