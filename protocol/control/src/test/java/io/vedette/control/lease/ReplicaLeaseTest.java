package io.vedette.control.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Fence;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.LeaseRequest.Appointment;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaLeaseTest {
  private static final Endpoint ANY = new Endpoint("h", 1);
  private static final long EPOCH = 3;
  private static final long INCARNATION = 7;
  private static final Shard SHARD =
      new Shard(
          "shard-0", SlotSet.even(0, 1), EPOCH, "m", 5, List.of(copy("m"), copy("a"), copy("b")));
  private static final Appointment APPOINTMENT = new Appointment(11, SHARD.name(), EPOCH, 5);
  private static final LeaseRequest REQUEST = new LeaseRequest(ANY, APPOINTMENT, 100);
  private static final Fence FAILOVER =
      new Fence(ANY, SHARD.name(), EPOCH + 1, false, false, Optional.empty(), true);

  private final ReplicaLease lease = new ReplicaLease(ANY);
  private final ReplicaLeaseGrantor grantor = new ReplicaLeaseGrantor(ANY, "a", INCARNATION, 0);

  @Test
  void theLeaseEndsWithTheOldestGrantOfAllOtherCopies() {
    lease.appoint(APPOINTMENT, SHARD.replicas());
    lease.onGrant(new LeaseGrant(ANY, "a", APPOINTMENT, 300));
    assertThat(lease.isHeld(300)).isFalse();

    lease.onGrant(new LeaseGrant(ANY, "b", APPOINTMENT, 100));

    assertThat(lease.admitsWrites(949)).isTrue();
    assertThat(lease.admitsWrites(950)).isFalse();
    assertThat(lease.isHeld(1_049)).isTrue();
    assertThat(lease.isHeld(1_050)).isFalse();
  }

  @Test
  void aMasterWithoutOtherCopiesHasNoLease() {
    lease.appoint(APPOINTMENT, List.of());

    assertThat(lease.isHeld(0)).isFalse();
  }

  @Test
  void aGrantCountsOnlyForItsAppointment() {
    LeaseGrant grant = new LeaseGrant(ANY, "a", APPOINTMENT, 100);
    lease.appoint(APPOINTMENT, List.of(copy("a")));
    lease.onGrant(grant);

    lease.revoke();
    lease.onGrant(grant);
    assertThat(lease.isHeld(100)).isFalse();

    lease.appoint(new Appointment(11, SHARD.name(), EPOCH + 1, 5), List.of(copy("a")));
    lease.onGrant(grant);
    assertThat(lease.isHeld(100)).isFalse();
  }

  @Test
  void aReplicaGrantsOnlyToItsMasterAndOnlyUntilAFence() {
    record(INCARNATION);

    assertThat(grantor.tryGrant(REQUEST, EPOCH, 0))
        .contains(new LeaseGrant(ANY, "a", APPOINTMENT, 100));
    assertThat(grantor.tryGrant(REQUEST, EPOCH + 1, 0)).isEmpty();
    assertThat(
            List.of(
                new Appointment(12, SHARD.name(), EPOCH, 5),
                new Appointment(11, SHARD.name(), EPOCH - 1, 5),
                new Appointment(11, SHARD.name(), EPOCH, 6)))
        .allMatch(it -> grantor.tryGrant(new LeaseRequest(ANY, it, 0), EPOCH, 0).isEmpty());
  }

  /** The values are no process, any process, and an earlier one. */
  @ParameterizedTest
  @ValueSource(longs = {-1, 0, INCARNATION - 1})
  void aProcessThatIsNotRecordedGrantsNothing(long recorded) {
    record(recorded);

    assertThat(grantor.tryGrant(REQUEST, EPOCH, 0)).isEmpty();
  }

  @Test
  void aFailoverWaitsAfterTheStartAndAfterEachGrant() {
    assertThat(grantor.mayAnswer(FAILOVER, 999)).isFalse();
    assertThat(grantor.mayAnswer(FAILOVER, 1_000)).isTrue();

    record(INCARNATION);
    grantor.tryGrant(REQUEST, EPOCH, 5_000);

    assertThat(grantor.mayAnswer(FAILOVER, 5_999)).isFalse();
    assertThat(grantor.mayAnswer(FAILOVER, 6_000)).isTrue();
    assertThat(grantor.mayAnswer(new Fence(ANY, SHARD.name(), EPOCH + 1, false), 5_000)).isTrue();
  }

  private void record(long incarnation) {
    Shard shard = SHARD.withVoters(SHARD.voters().with("a", incarnation));
    grantor.follow(
        new Topology(new TopologyVersion(EPOCH, 1), List.of(shard)).withDatabaseId(11),
        SHARD.name());
  }

  private static CopyLocation copy(String node) {
    return new CopyLocation(node, new Endpoint(node, 1), new Endpoint(node, 2));
  }
}
