package io.vedette.store.loan;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.loan.Outcome.Change;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.store.snapshot.SnapshotSource;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LoanBookTest {
  private static final byte[] KEY = "k\r\n\u00ff".getBytes(ISO_8859_1);
  private static final byte[] OTHER = {'o'};

  private final Keyspace keyspace = empty();
  private final LoanBook book = keyspace.loans();

  private static Keyspace empty() {
    return new Keyspace(16, new Random(1), (database, key) -> {});
  }

  private static boolean isLent(LoanBook of, byte[] key, boolean forWrites) {
    return of.isLent(key, 0, key.length, forWrites);
  }

  @Test
  void readersShareWhatWritersHaveAlone() {
    book.lend(new Loan("r1", "shard-1", 0, false, List.of(KEY)));
    book.lend(new Loan("r2", "shard-2", 0, false, List.of(KEY, OTHER)));
    assertThat(isLent(book, KEY, false)).isFalse();
    assertThat(isLent(book, KEY, true)).isTrue();
    book.end("r1");
    assertThat(isLent(book, KEY, true)).isTrue();
    book.end("r2");
    assertThat(book.isEmpty()).isTrue();
    book.lend(new Loan("w", "shard-1", 0, true, List.of(KEY)));
    assertThat(isLent(book, KEY, false)).isTrue();
    assertThat(isLent(book, OTHER, true)).isFalse();
  }

  private void fill() {
    book.lend(new Loan("w", "shard-1", 3, true, List.of(KEY)));
    book.lend(new Loan("r", "shard-1", 3, false, List.of(OTHER)));
    book.decide(new Outcome("d", 7, false, List.of(new Change(KEY, 0, new byte[] {0, '\n', -1}))));
    book.decide(new Outcome("n", 8, true, List.of()));
  }

  /** Readers need no successor: their proxy begins anew. */
  private static void assertThatItHasAll(LoanBook copy) {
    assertThat(copy.loans()).extracting(Loan::id).containsExactly("w");
    assertThat(copy.loan("w").database()).isEqualTo(3);
    assertThat(isLent(copy, KEY, false)).isTrue();
    assertThat(isLent(copy, OTHER, true)).isFalse();
    assertThat(copy.outcome("n").isRefused()).isTrue();
    Change change = copy.outcome("d").changes().getFirst();
    assertThat(change.key()).isEqualTo(KEY);
    assertThat(change.payload()).containsExactly(0, '\n', -1);
  }

  @Test
  void replicasHearOfItInTheStream() {
    fill();
    LoanBook copy = new LoanBook();
    for (byte[] entry : book.entries()) {
      CommandBatch news = new CommandBatch();
      news.addCommand(List.of(OTHER, OTHER, LoanNews.inStream(entry)));
      LoanNews.take(news, 0, copy);
    }
    assertThatItHasAll(copy);
    LoanNews.take(LoanNews.ended("w"), copy);
    LoanNews.take(LoanNews.forgotten("d"), copy);
    assertThat(copy.isEmpty()).isTrue();
    assertThat(copy.outcomes()).hasSize(1);
  }

  @Test
  void snapshotsHaveIt() throws Exception {
    fill();
    ByteArrayOutputStream rdb = new ByteArrayOutputStream();
    KeyspaceSnapshots snapshots = new KeyspaceSnapshots(keyspace, () -> true, () -> 0);
    SnapshotSource.Walk walk =
        snapshots
            .begin(
                new SnapshotIdentity("a".repeat(40), 1, 0),
                rdb::write,
                SlotSet.NONE,
                RdbDialect.REDIS)
            .orElseThrow();
    while (walk.walk(100, 1000)) {
      assertThat(rdb.size()).isLessThan(10_000);
    }
    Keyspace loaded = empty();
    byte[] bytes = rdb.toByteArray();
    new RdbReader(new SnapshotLoader(loaded)).feed(bytes, 0, bytes.length);
    Keyspace served = empty();
    served.adopt(loaded);
    assertThatItHasAll(served.loans());
  }
}
