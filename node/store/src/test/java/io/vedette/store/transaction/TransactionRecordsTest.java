package io.vedette.store.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransactionRecordsTest {
  private final LockTable locks = new LockTable();
  private final CommitRecords commits = new CommitRecords();

  @Test
  void aSnapshotKeepsPreparedLocksAndCommitRecordsOfBothFormats() {
    locks.put(new Lock("write", "shard-1", 3, new LockScope(Set.of("k\u00ff\r\n"), true), true));
    locks.put(new Lock("read", "shard-1", 0, new LockScope(Set.of("r"), false), false));
    commits.put(
        new CommitRecord.Current("new", Map.of("shard-2", RespArrayBuilder.bytes("operations"))));
    commits.put(new CommitRecord.Legacy("old", List.of(KeyValue.absent(new DatabaseKey(-1, "k")))));
    LockTable loadedLocks = new LockTable();
    CommitRecords loadedCommits = new CommitRecords();

    TransactionRecords.snapshot(locks, commits)
        .forEach(record -> TransactionRecords.apply(record, loadedLocks, loadedCommits));

    assertThat(loadedLocks.all())
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(locks.get("write"));
    assertThat(loadedCommits.all())
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactlyElementsOf(commits.all());
  }

  @Test
  void endedTransactionsTakeNoMemory() {
    Lock lock = new Lock("x", "shard-1", 0, new LockScope(Set.of("a", "b"), true), true);
    CommitRecord record = new CommitRecord.Current("y", Map.of("shard-2", new byte[1000]));
    TransactionRecords.apply(TransactionRecords.prepare(lock), locks, commits);
    TransactionRecords.apply(TransactionRecords.commit(record), locks, commits);
    assertThat(locks.memoryBytes()).isPositive();
    assertThat(commits.memoryBytes()).isGreaterThan(1000);

    TransactionRecords.apply(TransactionRecords.unlock("x"), locks, commits);
    TransactionRecords.apply(TransactionRecords.forget("y"), locks, commits);
    assertThat(locks.memoryBytes() + commits.memoryBytes()).isZero();
  }
}
