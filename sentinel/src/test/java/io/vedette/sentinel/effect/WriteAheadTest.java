package io.vedette.sentinel.effect;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.Role;
import io.vedette.control.message.Vote;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerEvent.TopologyAccepted;
import io.vedette.sentinel.consensus.LedgerEvent.VoteCast;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteAheadTest {
  private static final Endpoint A = new Endpoint("a", 1);
  private static final Effect CHECK = send(new HealthCheck(A, "shard-0", 1, 1, 1, 1));
  private static final Effect REFUSAL = send(new Vote(A, 1, false, 1, List.of()));

  private final WriteAhead writeAhead = new WriteAhead();

  private static Effect send(ControlMessage message) {
    return new Effect.Send(Role.SENTINEL, A, message);
  }

  private static Effect vote(long epoch) {
    return send(new Vote(A, epoch, true, epoch, List.of()));
  }

  private static Effect persist(LedgerEvent... events) {
    return new Effect.Persist(List.of(events));
  }

  private static VoteCast cast(long epoch) {
    return new VoteCast(epoch, A);
  }

  private List<Effect> persisted(long nowMs) {
    writeAhead.onPersisted();
    return writeAhead.release(nowMs);
  }

  @Test
  void onlyPromisesWaitForTheDiskWrite() {
    assertThat(writeAhead.pass(List.of(persist(cast(1)), vote(1), CHECK, REFUSAL), 0))
        .containsExactly(CHECK, REFUSAL, persist(cast(1)));
    assertThat(persisted(5)).containsExactly(vote(1));
    assertThat(writeAhead.pass(List.of(vote(1)), 6)).containsExactly(vote(1));
  }

  @Test
  void eventsDuringAWriteAreBatchedIntoTheNextWrite() {
    TopologyAccepted accepted =
        new TopologyAccepted(new Topology(new TopologyVersion(2, 1), List.of()));
    writeAhead.pass(List.of(persist(cast(1)), vote(1)), 0);
    assertThat(writeAhead.pass(List.of(persist(cast(2)), vote(2)), 1)).isEmpty();
    assertThat(writeAhead.pass(List.of(persist(accepted)), 2)).isEmpty();
    assertThat(writeAhead.pass(List.of(persist(cast(3)), vote(3)), 3)).isEmpty();
    assertThat(persisted(4)).containsExactly(vote(1), persist(cast(3), accepted));
    assertThat(persisted(5)).containsExactly(vote(2), vote(3));
  }

  @Test
  void dropsAPromiseWhoseDiskWriteTimedOut() {
    writeAhead.pass(List.of(persist(cast(1)), vote(1)), 0);
    writeAhead.tick(WriteAhead.WAIT_TIMEOUT_MS - 1);
    assertThat(writeAhead.isStalled()).isFalse();
    writeAhead.tick(WriteAhead.WAIT_TIMEOUT_MS);
    assertThat(writeAhead.isStalled()).isTrue();
    writeAhead.setDiskError("No space left on device");
    assertThat(writeAhead.stallReason(12_000))
        .isEqualTo("a disk write has been pending for 12 s: No space left on device");
    assertThat(persisted(12_000)).isEmpty();
    assertThat(writeAhead.isStalled()).isFalse();
  }

  @Test
  void theTimeoutAllowsOneFsyncForEachEvent() {
    writeAhead.pass(List.of(persist(cast(1), new TopologyAccepted(Topology.none()))), 0);
    writeAhead.tick(2 * WriteAhead.WAIT_TIMEOUT_MS - 1);
    assertThat(writeAhead.isStalled()).isFalse();
    writeAhead.tick(2 * WriteAhead.WAIT_TIMEOUT_MS);
    assertThat(writeAhead.isStalled()).isTrue();
  }

  @Test
  void aVoteThatWaitedDuringAStallIsNeverSent() {
    writeAhead.pass(List.of(persist(cast(1)), vote(1)), 0);
    writeAhead.setDiskError("No space left on device");
    writeAhead.tick(WriteAhead.ERROR_TIMEOUT_MS);
    assertThat(persisted(WriteAhead.ERROR_TIMEOUT_MS + 1)).isEmpty();
  }

  @Test
  void aFailingDiskSuspendsVotingSoonerThanASlowOne() {
    writeAhead.pass(List.of(persist(cast(1)), vote(1)), 0);
    writeAhead.tick(WriteAhead.ERROR_TIMEOUT_MS);
    assertThat(writeAhead.isStalled()).isFalse();
    writeAhead.setDiskError("No space left on device");
    writeAhead.tick(WriteAhead.ERROR_TIMEOUT_MS);
    assertThat(writeAhead.isStalled()).isTrue();
  }

  @Test
  void aVoteRepeatedBeforeItIsPersistedIsSentOnlyOnce() {
    writeAhead.pass(List.of(persist(cast(1)), vote(1)), 0);
    for (int i = 0; i < 100; i++) {
      assertThat(writeAhead.pass(List.of(vote(1)), i)).isEmpty();
    }
    assertThat(persisted(200)).containsExactly(vote(1));
  }
}
