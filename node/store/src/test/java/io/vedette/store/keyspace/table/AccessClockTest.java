package io.vedette.store.keyspace.table;

import static io.vedette.store.keyspace.Keys.START_MS;
import static io.vedette.store.keyspace.Keys.get;
import static io.vedette.store.keyspace.Keys.peek;
import static io.vedette.store.keyspace.Keys.set;
import static io.vedette.store.keyspace.Keys.setExpiry;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keys;
import io.vedette.store.keyspace.Keyspace;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AccessClockTest {
  private static final long MINUTE_MS = 60_000;

  private final Keyspace keyspace = Keys.keyspace();
  private final Database database = keyspace.database(0);
  private final AccessClock clock = keyspace.accessClock();

  @BeforeEach
  void countUses() {
    clock.usesLfu(true);
    set(database, "k", "v");
  }

  @Test
  void theLfuCounterStartsAtFiveAndIncrementsOnTheFirstAccess() {
    assertThat(frequency()).isEqualTo(5);
    get(database, "k");
    assertThat(frequency()).isEqualTo(6);
  }

  @Test
  void everyKindOfWriteCountsAsOneAccess() {
    set(database, "k", "longer");
    assertThat(frequency()).isEqualTo(6);
    set(database, "l", "v");
    clock.logFactor(0);
    setExpiry(database, "l", START_MS + 1000 * MINUTE_MS);
    assertThat(clock.frequency(peek(database, "l"))).isEqualTo(6);
  }

  /** Redis documents these counters for a factor of 10: 10 after 100 hits, and 18 after 1000. */
  @Test
  void countsLogarithmically() {
    use(100);
    assertThat(frequency()).isBetween(7, 14);
    use(100_000);
    assertThat(frequency()).isBetween(120, 165);
    use(3_000_000);
    assertThat(frequency()).isEqualTo(255);
  }

  @Test
  void theFrequencyDecaysByOnePerIdleDecayPeriod() {
    Object entry = peek(database, "k");
    clock.setFrequency(entry, 100);
    database.changedSilently(entry);
    keyspace.advanceTo(START_MS + 30 * MINUTE_MS);
    assertThat(frequency()).isEqualTo(70);
    clock.decayMinutes(10);
    assertThat(frequency()).isEqualTo(97);
    clock.decayMinutes(0);
    assertThat(frequency()).isEqualTo(100);
    clock.decayMinutes(1);
    keyspace.advanceTo(START_MS + 300 * MINUTE_MS);
    assertThat(frequency()).isZero();
  }

  private int frequency() {
    return clock.frequency(peek(database, "k"));
  }

  private void use(int times) {
    for (int i = 0; i < times; i++) {
      get(database, "k");
    }
  }
}
