package io.vedette.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.stats.RecentStats.Measure;
import io.vedette.protocol.command.CommandTable;
import io.vedette.store.command.ClientKind;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.KeyspaceStats;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentStatsTest {
  private static final CommandTable TABLE = CommandTable.standard();

  private final long[] calls = new long[TABLE.size()];
  private final NetworkStats traffic = new NetworkStats();
  private final KeyspaceStats keys = new Keyspace(1, new Random(1), (_, _) -> {}).stats();
  private final RecentStats use = new RecentStats(TABLE);
  private long nowMs = 123_450_000;

  private void pass(int ms) {
    nowMs += ms;
    use.sample(nowMs, calls, traffic, keys);
  }

  private void call(String command, int times) {
    calls[TABLE.find(command).id()] += times;
  }

  private long[] last(Measure measure, int count) {
    return Arrays.copyOfRange(use.points(measure), RecentStats.POINTS - count, RecentStats.POINTS);
  }

  @Test
  void reportsPerSecondRatesForEachInterval() {
    pass(0);
    call("get", 10_000);
    call("ping", 9_000);
    call("set", 3_000);
    traffic.received(250_000);
    pass(RecentStats.EVERY_MS);
    call("set", 1_000);
    traffic.sent(ClientKind.NORMAL, 20_000);
    pass(RecentStats.EVERY_MS / 2);
    pass(RecentStats.EVERY_MS / 2);
    assertThat(last(Measure.READS, 3)).containsExactly(0, 1_000, 0);
    assertThat(last(Measure.WRITES, 3)).containsExactly(0, 300, 100);
    assertThat(last(Measure.RECEIVED_BYTES, 2)).containsExactly(25_000, 0);
    assertThat(last(Measure.SENT_BYTES, 2)).containsExactly(0, 2_000);
  }

  @Test
  void keepsRareEvictionsAndTheMemoryOfEachInterval() {
    pass(0);
    keys.evictedKeys = 3;
    use.setMemoryGauge(() -> 1L << 40);
    pass(RecentStats.EVERY_MS + 90);
    use.setMemoryGauge(() -> 500);
    pass(RecentStats.EVERY_MS);
    assertThat(last(Measure.EVICTIONS, 2)).containsExactly(3, 0);
    assertThat(last(Measure.MEMORY_BYTES, 3)).containsExactly(0, 1L << 40, 500);
  }

  @Test
  void spreadsCountsOverIntervalsMissedDuringAStall() {
    pass(0);
    call("get", 3_000);
    pass(3 * RecentStats.EVERY_MS);
    assertThat(last(Measure.READS, 4)).containsExactly(0, 100, 100, 100);
    pass(10 * RecentStats.POINTS * RecentStats.EVERY_MS);
    assertThat(use.points(Measure.READS)).containsOnly(0);
  }

  @Test
  void ratesStayCorrectAfterACounterReset() {
    pass(0);
    call("get", 5_000);
    pass(RecentStats.EVERY_MS);
    Arrays.fill(calls, 0);
    use.onCountersReset();
    call("get", 1_000);
    pass(RecentStats.EVERY_MS);
    assertThat(last(Measure.READS, 2)).containsExactly(500, 100);
  }
}
