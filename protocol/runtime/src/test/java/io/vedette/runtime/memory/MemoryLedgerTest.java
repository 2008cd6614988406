package io.vedette.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemoryLedgerTest {

  private static final long MIB = 1 << 20;

  private final MemoryBudgets budgets =
      new MemoryBudgets(new HeapCapacity(192 * MIB), Long.MAX_VALUE, true);
  private final MemoryLedger ledger = new MemoryLedger(budgets);

  private static final class Client implements Reservation.Holder {
    @Override
    public Object client() {
      return this;
    }

    @Override
    public void onGranted() {}

    @Override
    public void onRevoked(MemoryKind kind, long bytes) {}
  }

  private Reservation input(String shard) {
    Reservation reservation = ledger.newReservation(MemoryKind.PROXY_INPUT, new Client());
    reservation.setGroup(shard);
    return reservation;
  }

  @Test
  void anAnnouncedLengthReservesNothing() {
    for (int i = 0; i < 10; i++) {
      assertThat(input(null).reserveCommand(MIB, 500 * MIB, 0, 0, 0))
          .isEqualTo(MemoryGrant.GRANTED);
    }
    assertThat(ledger.bytes(MemoryKind.PROXY_INPUT)).isEqualTo(10 * MIB);
    assertThat(input(null).reserveCommand(100 * MIB, 0, 0, 0, 0)).isEqualTo(MemoryGrant.GRANTED);
  }

  @Test
  void theWritersOfOneShardLeaveMemoryForTheOthers() {
    for (int i = 0; i < 100; i++) {
      input("busy").reserve(MIB);
    }
    input("busy").charge(budgets.inputBytes());
    assertThat(input("busy").reserve(MIB)).isEqualTo(MemoryGrant.WAIT);
    assertThat(input("healthy").reserve(10 * MIB)).isEqualTo(MemoryGrant.GRANTED);
  }

  @Test
  void aboveTheOutputLimitOnlyAClientThatHasStoppedReadingIsClosed() {
    List<Reservation> clients = outputOfThreeClients(budgets.outputBytes() / 3 + MIB);
    assertThat(clients).noneMatch(Reservation::isRevoked);
    for (long ms = 0; ms < 1_000; ms += Reservation.TICK_MS) {
      clients.getLast().tick(true);
    }
    clients.getFirst().chargeOutput(clients.getFirst().bytes() + MIB, 0);
    assertThat(clients).map(Reservation::isRevoked).containsExactly(false, false, true);
  }

  @Test
  void atThePeakAClientThatKeepsUpStaysConnected() {
    assertThat(outputOfThreeClients(budgets.peakOutputBytes() / 3 + MIB))
        .anyMatch(Reservation::isRevoked);
    assertThat(outputOfThreeClients(MIB)).noneMatch(Reservation::isRevoked);
  }

  private List<Reservation> outputOfThreeClients(long bytesEach) {
    List<Reservation> clients =
        Stream.generate(() -> ledger.newReservation(MemoryKind.REPLIES, new Client()))
            .limit(3)
            .toList();
    for (long bytes = MIB; bytes <= bytesEach; bytes += MIB) {
      for (Reservation client : clients) {
        client.chargeOutput(bytes, 0);
      }
    }
    return clients;
  }

  @Test
  void aCommandGetsTheFreeHeapUnderAMemoryLimit() {
    MemoryLedger limited =
        new MemoryLedger(MemoryBudgets.of(new HeapCapacity(368 * MIB), 512 * MIB));
    assertThat(limited.hasHeapFor(336 * MIB)).isTrue();
    assertThat(limited.hasHeapFor(336 * MIB + 1)).isFalse();
  }
}
