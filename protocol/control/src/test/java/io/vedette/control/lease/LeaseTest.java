package io.vedette.control.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaseTest {
  private static final Endpoint S1 = new Endpoint("s", 1);
  private static final Endpoint S2 = new Endpoint("s", 2);
  private static final Endpoint S3 = new Endpoint("s", 3);

  private final Lease lease = new Lease(3);

  @Test
  void theLeaseNeedsGrantsFromTwoOfThreeSentinels() {
    lease.appoint(7);
    lease.onGrant(S1, 7, 100, 1_000, 110);
    assertThat(lease.isHeld(111)).isFalse();
    lease.onGrant(S2, 7, 105, 1_000, 112);
    assertThat(lease.isHeld(112)).isTrue();
  }

  @Test
  void expiresWithTheMajorityOfGrantsMinusTheDriftMargin() {
    lease.appoint(7);
    lease.onGrant(S1, 7, 100, 1_000, 600);
    lease.onGrant(S2, 7, 400, 1_000, 600);
    lease.onGrant(S3, 7, 500, 1_000, 600);
    assertThat(lease.isHeld(1_349)).isTrue();
    assertThat(lease.isHeld(1_350)).isFalse();
    assertThat(lease.expiredForMs(1_400)).isEqualTo(50);
  }

  @Test
  void grantsForAnotherEpochDoNotCountButAreKeptForTheirEpoch() {
    lease.appoint(7);
    lease.onGrant(S1, 7, 100, 1_000, 110);
    lease.onGrant(S2, 8, 100, 1_000, 110);
    lease.onGrant(S3, 8, 100, 1_000, 110);
    assertThat(lease.isHeld(111)).isFalse();
    lease.appoint(8);
    assertThat(lease.isHeld(111)).isTrue();
  }

  @Test
  void aLateGrantOfAnOldEpochDoesNotReplaceANewerOne() {
    lease.appoint(8);
    lease.onGrant(S1, 8, 100, 1_000, 110);
    lease.onGrant(S2, 8, 100, 1_000, 110);
    lease.onGrant(S2, 7, 105, 1_000, 110);
    assertThat(lease.isHeld(111)).isTrue();
  }

  @Test
  void aSentinelThatRestartsWithAShorterDurationShortensItsGrant() {
    lease.appoint(7);
    lease.onGrant(S1, 7, 100, 30_000, 110);
    lease.onGrant(S2, 7, 100, 30_000, 110);
    lease.onGrant(S2, 7, 2_000, 1_000, 2_010);
    assertThat(lease.isHeld(3_000)).isFalse();
  }

  @Test
  void reorderedGrantsNeverShortenTheLease() {
    lease.appoint(7);
    lease.onGrant(S1, 7, 500, 1_000, 510);
    lease.onGrant(S2, 7, 500, 1_000, 510);
    lease.onGrant(S2, 7, 100, 1_000, 520);
    assertThat(lease.isHeld(1_440)).isTrue();
  }

  @Test
  void theLeaseIsNotHeldBeforeAppointmentOrAfterRevocation() {
    lease.onGrant(S1, 7, 100, 1_000, 110);
    lease.onGrant(S2, 7, 100, 1_000, 110);
    assertThat(lease.isHeld(111)).isFalse();
    lease.appoint(7);
    assertThat(lease.isHeld(111)).isTrue();
    lease.revoke();
    assertThat(lease.isHeld(111)).isFalse();
  }

  @Test
  void grantsWithAFutureOrMissingTimestampAreIgnored() {
    lease.appoint(7);
    lease.onGrant(S1, 7, 10_000, 1_000, 110);
    lease.onGrant(S2, 7, 10_000, 1_000, 110);
    lease.onGrant(S3, 7, -1, 1_000, 110);
    assertThat(lease.isHeld(111)).isFalse();
  }

  @Test
  void grantsFromSentinelsOutsideTheGroupAreIgnored() {
    List<SentinelGroup.Member> all =
        IntStream.rangeClosed(1, 3)
            .mapToObj(i -> new SentinelGroup.Member(new Endpoint("s", i), ""))
            .toList();
    lease.follow(new SentinelGroup(all.subList(0, 1), 0, TopologyVersion.NONE, Map.of()));
    lease.appoint(1);
    lease.onGrant(all.get(1).control(), 1, 0, 1_000, 0);
    lease.onGrant(all.get(2).control(), 1, 0, 1_000, 0);
    assertThat(lease.isHeld(1)).isFalse();
    lease.follow(new SentinelGroup(all, 0, TopologyVersion.NONE, Map.of()));
    assertThat(lease.isHeld(1)).isTrue();
    lease.follow(new SentinelGroup(all.subList(0, 2), 0, TopologyVersion.NONE, Map.of()));
    assertThat(lease.isHeld(1)).isFalse();
  }
}
