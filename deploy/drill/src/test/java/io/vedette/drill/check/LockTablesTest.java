package io.vedette.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockTablesTest {
  @ParameterizedTest
  @CsvSource({"0, 0, true", "10, 0, false", "0, 1, false"})
  void findsLeftoverLocksAndRecords(int locks, int records, boolean isEmpty) {
    LockTables tables =
        LockTables.parse(
            "# Cluster\r\ntransaction_locks:"
                + locks
                + "\r\ntransaction_locks_total:7\r\ntransaction_commit_records:"
                + records
                + "\r\n");
    assertThat(tables.isEmpty()).isEqualTo(isEmpty);
  }
}
